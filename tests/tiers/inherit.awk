# inherit: prints the results that still count after a mend.
# usage: awk -f inherit.awk CHANGED-PATHS TESTS.TSV RESULTS.TSV
# Failures and skips always stay, so that the summary lists them.
BEGIN { FS = "\t" }
FILENAME == ARGV[1] { changed = changed "\n" $0; next }
FILENAME == ARGV[2] {
  due[$1] = $2 == "fast" || $2 == "default"
  split($5, covered, " ")
  for (i in covered)
    if (index(changed, "\n" covered[i])) due[$1] = 1
  next
}
$2 != "passed" || !due[$1]
