# What a tutorial contains: an Ingress, a volume claim and a LoadBalancer Service, none of which names a class.
apiVersion: v1
kind: ConfigMap
metadata: { name: web }
data:
  index.html: hello
  client: |
    #!/bin/sh
    printf 'Content-Type: text/plain\r\n\r\n%s' "$HTTP_X_FORWARDED_FOR"
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 2
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      terminationGracePeriodSeconds: 10
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: web } } }
      containers:
        - name: web
          image: busybox:1.37.0
          command: [httpd, -f, -p, "8080", -h, /site]
          readinessProbe: { httpGet: { port: 8080 }, timeoutSeconds: 5 }
          lifecycle: { preStop: { sleep: { seconds: 8 } } }
          volumeMounts: [{ name: site, mountPath: /site }]
      volumes:
        - name: site
          configMap:
            name: web
            defaultMode: 0555
            items: [{ key: index.html, path: index.html }, { key: client, path: cgi-bin/client }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: web }
spec: { maxUnavailable: 1, selector: { matchLabels: { app: web } } }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { type: LoadBalancer, selector: { app: web }, ports: [{ port: 80, targetPort: 8080 }] }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: web }
spec:
  rules:
    - http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: web, port: { number: 80 } } } }] }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Mi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: store }
spec:
  selector: { matchLabels: { app: store } }
  template:
    metadata: { labels: { app: store } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - {
            name: store,
            image: "busybox:1.37.0",
            command: [sleep, "86400"],
            volumeMounts: [{ name: data, mountPath: /data }],
          }
      volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: { name: web }
spec: { gatewayClassName: traefik, listeners: [{ name: http, protocol: HTTP, port: 80, hostname: web.example.com }] }
