#!/usr/bin/env bash
# Uploads an object to S3.
# Requests are signed in bash: older curl versions cannot sign uploads, and openssl's HMAC would expose the key on its
# command line.
: "${ENDPOINT:?}" "${REGION:?}" "${CA?}" "${ACCESS_KEY_ID?}" "${SECRET_ACCESS_KEY?}"

# put_object FILE PATH: uploads the file, and prints the error on failure. Does not overwrite an existing object if the
# server supports If-None-Match.
put_object() {
  local id=$ACCESS_KEY_ID secret=$SECRET_ACCESS_KEY token="" answer
  [[ -n $id ]] || take_role || return
  answer=$(put_with_retries "$@" --header 'If-None-Match: *')
  [[ ${answer: -3} != 501 ]] || answer=$(put_with_retries "$@")
  case ${answer: -3} in
  # HTTP 412 means that the object exists: an earlier run uploaded it, but was killed before recording the upload.
  200 | 412) return ;;
  # Print only the code and message: the rest of the response may contain the session token.
  [3-5]??) echo "HTTP ${answer: -3} $(xml_field Code <<<"$answer"): $(xml_field Message <<<"$answer")" ;;
  *) head -n 1 <<<"$answer" ;;
  esac
  return 1
}

take_role() {
  local role credentials
  local -x no_proxy='*'
  role=$(metadata iam/security-credentials/) && credentials=$(metadata "iam/security-credentials/$role") || return
  id=$(json_field AccessKeyId <<<"$credentials")
  secret=$(json_field SecretAccessKey <<<"$credentials")
  token=$(json_field Token <<<"$credentials")
}

# Like put, but repeats the request after a temporary server error, as S3 expects of its clients.
put_with_retries() {
  local answer pause
  for pause in 0 1 3 9; do
    sleep "$pause"
    answer=$(put "$@")
    [[ ${answer: -3} == @(429|50[0234]) ]] || break
  done
  echo "$answer"
}

# put FILE PATH OPTION...: uploads the file with one PUT request. Prints the response body, then the HTTP status.
put() {
  local trust=()
  [[ -z $CA ]] || { echo "$CA" >ca.crt && trust=(--cacert ca.crt); }
  curl --disable --silent --show-error --connect-timeout 10 --speed-limit 1000 --speed-time 60 --write-out '\n%{http_code}' \
    "${trust[@]}" --header @<(signed_headers "$1" "$2") --upload-file "$1" "${@:3}" "$ENDPOINT$2" 2>&1 || true
}

# signed_headers FILE PATH: prints the headers for Signature Version 4. Buckets with Object Lock require Content-MD5.
signed_headers() {
  local time content headers names scope part key request signature
  time=$(date --utc +%Y%m%dT%H%M%SZ)
  content=$(sha256 <"$1")
  headers=$(printf '%s\n' "content-md5:$(openssl dgst -md5 -binary "$1" | base64)" "host:${ENDPOINT#*://}" \
    "x-amz-content-sha256:$content" "x-amz-date:$time" ${token:+"x-amz-security-token:$token"})
  names=$(cut -d: -f1 <<<"$headers" | paste -sd';')
  scope=${time%T*}/$REGION/s3/aws4_request
  key=$(printf 'AWS4%s' "$secret" | od --address-radix n --format x1 --output-duplicates | tr -d ' \n')
  for part in ${scope//\// }; do
    key=$(printf %s "$part" | hmac "$key")
  done
  request=$(printf 'PUT\n%s\n\n%s\n\n%s\n%s' "$2" "$headers" "$names" "$content" | sha256)
  signature=$(printf 'AWS4-HMAC-SHA256\n%s\n%s\n%s' "$time" "$scope" "$request" | hmac "$key")
  printf '%s\n' "$headers" "authorization: AWS4-HMAC-SHA256 Credential=$id/$scope, SignedHeaders=$names, Signature=$signature"
}

# hmac KEY: HMAC-SHA256 (RFC 2104) of stdin. The key and the result are hexadecimal.
hmac() {
  local key=$1
  ((${#key} <= 128)) || key=$(bytes_of "$key" 0 | sha256)
  while ((${#key} < 128)); do key+=00; done
  {
    bytes_of "$key" 0x5c
    { bytes_of "$key" 0x36 && cat; } | openssl dgst -sha256 -binary
  } | sha256
}

# bytes_of HEX MASK: decodes HEX and prints the bytes, each XORed with MASK. HMAC uses the mask to pad its key.
bytes_of() {
  local at escape
  for ((at = 0; at < ${#1}; at += 2)); do
    printf -v escape '\\x%02x' $((16#${1:at:2} ^ $2))
    printf %b "$escape"
  done
}

sha256() {
  openssl dgst -sha256 -r | cut -d' ' -f1
}

xml_field() {
  sed --quiet "s#.*<$1>\([^<]*\)</$1>.*#\1#p"
}
