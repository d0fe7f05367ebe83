global:
  scrape_interval: 15s
  scrape_timeout: 5s
  evaluation_interval: 5s
rule_files: ['*.rules.yaml']
scrape_configs:
  - job_name: node
    file_sd_configs:
      - files: [nodes.yaml]
