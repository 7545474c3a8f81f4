#!/bin/sh
# A CGI script that counts its visits in a file on the volume.
echo >>/data/visits
# The ingress controller sends the client's IP in X-Real-IP. Keep only IP address characters, to prevent HTML injection.
client=$(printf %s "${HTTP_X_REAL_IP:-}" | tr -cd '0-9a-f.:')
printf 'Content-Type: text/html; charset=utf-8\r\nCache-Control: no-store\r\n\r\n'
cat <<PAGE
<!doctype html>
<html lang="en">
<meta name="viewport" content="width=device-width">
<title>Hello from Kubernetes</title>
<link rel="icon" href="data:,">
<style>:root { color-scheme: light dark } body { font: 1.1rem/1.6 system-ui; max-width: 36rem; margin: 4rem auto; padding: 0 1rem }</style>
<h1>Hello from Kubernetes</h1>
<p>This is visit <b>$(wc -l </data/visits)</b>. Your address is <b>$client</b>.</p>
<p>The pod <code>$(hostname)</code> keeps the count on a volume. Delete the pod and reload:</p>
<pre>npm run kubectl -- delete pod --selector app=hello</pre>
</html>
PAGE
