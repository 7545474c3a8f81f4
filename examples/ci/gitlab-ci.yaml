review:
  image: node:22
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  variables: { PULUMI_STACK: prod }
  script:
    - npm ci
    - npx pulumi-kubeadm review --gitlab
