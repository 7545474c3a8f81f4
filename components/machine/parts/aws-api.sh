#!/usr/bin/env bash
# Functions that let an EC2 instance query the instance metadata service and call AWS APIs with its IAM role.
# The endpoints can be overridden with the same environment variables as in the AWS SDKs.

readonly metadata_endpoint=${AWS_EC2_METADATA_SERVICE_ENDPOINT:-http://169.254.169.254}

# metadata PATH: prints a value from the instance metadata service (IMDSv2).
metadata() {
  local session
  session=$(curl --silent --show-error --fail --max-time 10 --request PUT \
    --header "X-aws-ec2-metadata-token-ttl-seconds: 60" "$metadata_endpoint/latest/api/token") || return
  curl --silent --show-error --fail --max-time 10 \
    --config <(option header "X-aws-ec2-metadata-token: $session") "$metadata_endpoint/latest/meta-data/$1"
}

# call_service NAME ENDPOINT BODY OPTION...: one API call, signed by curl with the instance's IAM role credentials. An
# empty ENDPOINT selects the service's default endpoint.
call_service() {
  local service=$1 endpoint=$2 body=$3 region domain role credentials
  shift 3
  region=$(metadata placement/region) || return
  domain=$(metadata services/domain) || return
  role=$(metadata iam/security-credentials/) || return
  credentials=$(metadata "iam/security-credentials/$role") || return
  curl --silent --show-error --fail-with-body --max-time 30 --aws-sigv4 "aws:amz:$region:$service" "$@" \
    --config <(
      option user "$(json_field AccessKeyId <<<"$credentials"):$(json_field SecretAccessKey <<<"$credentials")"
      option header "X-Amz-Security-Token: $(json_field Token <<<"$credentials")"
      option data "$body"
    ) "${endpoint:-https://$service.$region.$domain}/"
}

# parameter_store ACTION BODY: calls the SSM Parameter Store API.
parameter_store() {
  call_service ssm "${AWS_ENDPOINT_URL_SSM:-}" "$2" \
    --header "Content-Type: application/x-amz-json-1.1" --header "X-Amz-Target: AmazonSSM.$1"
}

# get_parameter NAME: prints the value of an SSM parameter.
get_parameter() {
  local answer
  answer=$(parameter_store GetParameter "{\"Name\":\"$1\",\"WithDecryption\":true}") || {
    echo "$answer"
    return 1
  }
  json_field Value <<<"$answer"
}

# put_parameter NAME VALUE: stores the value in an SSM parameter, encrypted.
put_parameter() {
  parameter_store PutParameter "{\"Name\":\"$1\",\"Type\":\"SecureString\",\"Overwrite\":true,\"Value\":\"$2\"}"
}

# option NAME VALUE: prints a line for curl's --config, which keeps the value off the command line.
option() {
  local value=${2//\\/\\\\}
  printf '%s = "%s"\n' "$1" "${value//\"/\\\"}"
}

# json_field NAME: prints the first string field with this name in the JSON on stdin.
json_field() {
  grep --only-matching "\"$1\" *: *\"[^\"]*\"" | head -n 1 | sed 's/^[^:]*: *"//; s/"$//'
}
