#!/usr/bin/env bash
# Turns the log of `npm run test:aws` into a report that can be published.

# report LEFTOVERS: builds the report. LEFTOVERS lists the AWS resources that could not be deleted.
report() {
  {
    printf '# npm run test:aws\n\n%s, %s, commit %s, Node %s\n\n' "$(date --utc +%F)" "$AWS_REGION" \
      "$(git describe --always --dirty --abbrev=9 2>/dev/null || echo unknown)" "$(node --version)"
    verdicts <"$RUN/log"
    printf '\nLeft in the account: %s\n' "${1:-nothing}"
  } | anonymize
}

# Prints a line for each check, and the last 40 lines of output of a failed one.
verdicts() {
  awk '/^== / { count = 0 }
    /^   (passed|FAILED): / {
      print "- " substr($0, 4)
      if ($1 == "FAILED:") {
        print ""
        for (at = (count > 40 ? count - 40 : 0); at < count; at++) print "      " lines[at]
      }
      next
    }
    { lines[count++] = $0 }'
}

# Removes everything that identifies an account, a person or a computer.
anonymize() {
  local text
  text=$(sed --regexp-extended '
    s/arn:aws[^ ",]*/ARN/g
    s/(failure message: )[^ ]+/\1ENCODED/g
    s/[0-9]{12,}/NUMBER/g
    s/A(KI|SI|RO|ID)A[A-Z0-9]{12,}/ID/g
    s/[[:alnum:]._+-]+@[[:alnum:].-]+/USER/g
    s#(https://app\.pulumi\.com|(s3|gs|azblob|postgres)://)[^ ]*#BACKEND#g
    s/([0-9]{1,3}\.){3}[0-9]{1,3}/ADDRESS/g')
  text=${text//"${project:?}"/.}
  echo "${text//"$HOME"\//HOME/}"
}
