on:
  push: { branches: [main] }
permissions:
  actions: read
  contents: read
  pull-requests: read
jobs:
  apply:
    runs-on: ubuntu-latest
    concurrency: prod
    env:
      PULUMI_STACK: prod
      PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with: { node-version: 22 }
      - run: npm ci
      - run: |
          head=$(gh api "repos/$GITHUB_REPOSITORY/commits/$GITHUB_SHA/pulls" --jq '.[0].head.sha')
          run=$(gh run list --workflow review.yaml --commit "$head" --json databaseId --jq '.[0].databaseId')
          gh run download "$run" --name reviewed
        env: { GH_TOKEN: "${{ github.token }}" }
      - run: npx pulumi-kubeadm up --reviewed reviewed.json
