# Run through tools/scripts/lint.sh, which limits errcheck and gocyclo to new code.
version: "2"

run:
  build-tags: [e2e, soak, system, nemesis, dataset, transcript]
  allow-parallel-runners: true

linters:
  default: none
  enable: [errcheck, gocyclo, govet, staticcheck, unused]
  settings:
    errcheck:
      # Terminal output has nowhere to report a failure, and buffered output reports it on Flush.
      exclude-functions: [fmt.Fprint, fmt.Fprintf, fmt.Fprintln]
    gocyclo:
      min-complexity: 15 # the highest value that passes
    staticcheck:
      # The defaults of the staticcheck command.
      checks: [all, -QF*, -SA9003, -ST1000, -ST1003, -ST1016, -ST1020, -ST1021, -ST1022, -ST1023]
  exclusions:
    generated: disable
    rules:
      - path: _gen\.go$
        linters: [errcheck, gocyclo]

# Report everything, or findings in old code would crowd out those in new code.
issues:
  max-issues-per-linter: 0
  max-same-issues: 0
  uniq-by-line: false

output:
  show-stats: false
  formats:
    text:
      path: stdout
      colors: false
      print-issued-lines: false
