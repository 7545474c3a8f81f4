on: pull_request
permissions:
  contents: read
  pull-requests: write
jobs:
  review:
    runs-on: ubuntu-latest
    env:
      PULUMI_STACK: prod
      PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with: { node-version: 22 }
      - run: npm ci
      - run: npx pulumi-kubeadm review --markdown --save reviewed.json >review.md
      - if: ${{ !cancelled() && hashFiles('review.md') != '' }}
        shell: bash
        run: |
          marker=$(grep -m 1 '^<!-- pulumi-kubeadm review of ' review.md) || { echo "review.md has no review"; exit 1; }
          issues=repos/$GITHUB_REPOSITORY/issues
          id=$(gh api --paginate "$issues/$NUMBER/comments" | jq --slurp --arg marker "$marker" \
            'first(.[][] | select(.user.login == "github-actions[bot]" and (.body | contains($marker))).id)')
          if [[ -n $id ]]; then
            gh api --silent --method PATCH "$issues/comments/$id" --field body=@review.md
          else
            gh api --silent --method POST "$issues/$NUMBER/comments" --field body=@review.md
          fi
        env:
          GH_TOKEN: ${{ github.token }}
          NUMBER: ${{ github.event.number }}
      - uses: actions/upload-artifact@v7
        with: { name: reviewed, path: reviewed.json }
