package remote

import (
	"context"
	"fmt"
	"net"

	"github.com/pulumi/pulumi-go-provider/infer"
	"golang.org/x/crypto/ssh"
)

// Connection is the SSH server that a resource works on, with the one that may have to be passed to reach it.
type Connection struct {
	Endpoint
	Proxy *ProxyConnection `pulumi:"proxy,optional"`
}

// Annotate describes the type in the schema.
func (c *Connection) Annotate(a infer.Annotator) {
	a.Describe(&c, "How to connect to a machine.")
	a.Describe(&c.Proxy, "How to connect to the bastion in front of the machine.")
}

// ProxyConnection is a bastion.
type ProxyConnection struct {
	Endpoint
}

// Annotate describes the type in the schema.
func (c *ProxyConnection) Annotate(a infer.Annotator) {
	a.Describe(&c, "How to connect to a bastion.")
}

// client is an SSH connection together with the connection to the bastion that carries it.
type client struct {
	*ssh.Client
	proxy *ssh.Client
}

// Close ends both connections, and with them every session.
func (c *client) Close() {
	_ = c.Client.Close()
	if c.proxy != nil {
		_ = c.proxy.Close()
	}
}

// dial connects, trying again as often as the connection allows. No handshake has a time limit.
func (c *Connection) dial(ctx context.Context) (*client, error) {
	if c.Proxy == nil {
		direct, err := c.connect(ctx, "Dial")
		return &client{Client: direct}, err
	}
	proxy, err := c.Proxy.connect(ctx, "Dial proxy")
	if err != nil {
		return nil, fmt.Errorf("proxy: %w", err)
	}
	behind, err := c.connectThrough(ctx, proxy)
	if err != nil {
		return nil, fmt.Errorf("proxy: %w", err)
	}
	return &client{Client: behind, proxy: proxy}, nil
}

func (e *Endpoint) connect(ctx context.Context, what string) (*ssh.Client, error) {
	config, release, err := e.clientConfig()
	if err != nil {
		return nil, err
	}
	defer release()
	config.Timeout = e.perDialTimeout()
	return retry(ctx, what, e.dialErrorLimit(), func() (*ssh.Client, error) {
		return ssh.Dial("tcp", e.address(), config)
	})
}

// connectThrough retries a failed handshake on the same, closed connection, so the first failure is final.
func (e *Endpoint) connectThrough(ctx context.Context, proxy *ssh.Client) (*ssh.Client, error) {
	config, release, err := e.clientConfig()
	if err != nil {
		return nil, err
	}
	defer release()
	tunnel, err := retry(ctx, "Dial from proxy", e.dialErrorLimit(), func() (net.Conn, error) {
		return proxy.Dial("tcp", e.address())
	})
	if err != nil {
		return nil, err
	}
	return retry(ctx, "Dial", e.dialErrorLimit(), func() (*ssh.Client, error) {
		conn, channels, requests, err := ssh.NewClientConn(tunnel, e.address(), config)
		if err != nil {
			return nil, err
		}
		return ssh.NewClient(conn, channels, requests), nil
	})
}
