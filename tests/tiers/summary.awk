# summary: says how the chosen tests ended, with every earlier failure and skip. Exits with 1 unless all is well.
# usage: awk -v may_skip="NAME..." -f summary.awk CHOSEN.TSV RESULTS.TSV      may_skip="*" allows every skip
# A row of the results is: name, outcome (passed, failed or skipped), seconds, log file.
BEGIN { FS = "\t" }
NR == FNR { names[++count] = $1; next }
{ n = ++tries[$1]; outcome[$1, n] = $2; log_of[$1, n] = $4 }

function last_line(file,    line, last) {
  while ((getline line <file) > 0) last = line
  close(file)
  return last
}

# GoogleTest exits with 0 when it skips single cases.
function skipped_cases(file,    line, word, cases) {
  while ((getline line <file) > 0)
    if (line ~ /^\[  SKIPPED \] .* ms\)$/ && split(line, word, " ")) cases = cases " " word[4]
  close(file)
  return cases
}

END {
  for (i = 1; i <= count; i++) {
    name = names[i]
    n = tries[name]
    for (earlier = 1; earlier < n; earlier++)
      if (outcome[name, earlier] != "passed") print outcome[name, earlier] " earlier: " name " (" log_of[name, earlier] ")"
    total[outcome[name, n]]++
    if (!n) {
      not_run = not_run " " name
    } else if (outcome[name, n] == "failed") {
      print "FAILED: " name " (" log_of[name, n] ")"
    } else if (outcome[name, n] == "skipped") {
      print "skipped: " name " (" last_line(log_of[name, n]) ")"
      if (may_skip != "*" && !index(" " may_skip " ", " " name " ")) unnamed_skips = unnamed_skips " --allow-skip " name
    } else if (cases = skipped_cases(log_of[name, n])) {
      print "skipped within " name ":" cases
    }
  }
  if (not_run) print "NOT RUN:" not_run
  if (unnamed_skips) print "FAILED: a skip must be named. Supply what the test needs, or add" unnamed_skips
  printf "%d passed, %d failed, %d skipped\n", total["passed"], total["failed"], total["skipped"]
  exit (total["failed"] || not_run || unnamed_skips)
}
