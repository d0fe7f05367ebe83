// harmless_words: lists of what may be shown, so that an omission only masks too much.
#include "harness/input/cluster/harmless_words.h"

#include <array>

#include "harness/foundation/core/addresses.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/runbook.h"

namespace ernstfall::harmless {
namespace {

constexpr std::array kPrograms{
    Program{"kubectl",
            "get wait describe cordon uncordon drain taint label annotate delete scale rollout "
            "patch apply",
            "-n= --namespace= -l= --selector= --field-selector= --type= -p= --patch= -o= --output= "
            "-f= --filename= --kubeconfig= --context= --timeout= --request-timeout= "
            "--grace-period= --replicas= --for= --field-manager= --force --now --wait --overwrite "
            "--all -A --all-namespaces --ignore-daemonsets --delete-emptydir-data "
            "--ignore-not-found"},
    Program{"flux", "suspend resume reconcile", "-n= --namespace= --timeout= --all --wait"},
    Program{"systemctl",
            "start stop restart try-restart reload reload-or-restart reset-failed is-active "
            "is-failed enable disable mask unmask daemon-reload status",
            "--now --no-block --quiet -q --wait --runtime --user"},
    Program{"drbdadm drbdsetup",
            "primary secondary up down adjust connect disconnect attach detach status role cstate "
            "dstate outdate resume-io wait-connect wait-sync",
            "--force --discard-my-data --overwrite-data-of-peer"},
    Program{"drbd-reactorctl", "evict enable disable restart status",
            "--delay= --force --now --keep-masked --unmask"},
    Program{"docker podman docker-compose podman-compose", "start stop restart up down ps kill",
            "-f= --file= --filter= -p= --project-name= --project-directory= --env-file= --profile= "
            "-t= --time= --timeout= -d --detach -q --wait"},
    Program{"crm_resource crm_standby crm_mon", "",
            "--wait --cleanup --update= --delete --move --clear --resource= -r= --node= -N= -1rf"},
    Program{"mount umount findmnt mountpoint", "",
            "-o= -t= --source= --mountpoint= --bind -q -l -f -a -R"},
    Program{"cryptsetup", "open close luksOpen luksClose", "--key-file= -d= --type="},
    Program{"ip", "addr address route link neigh", "-4 -6"},
    Program{"virsh", "start destroy", "--connect= -c="},
    Program{"sed", "", "-i -E -r -e"},
    Program{"ernstfall", "lab", "--lab="},
    Program{"vgchange lvchange exportfs fsck sleep sync exit test [ service rc-service "
            "point-ingress fail-back",
            "", "-ay -an -a -ra -p -z -n -e -f -d -b"}};

bool lists(const char* words, const std::string& word) {
  return contains(words_of(words), word);
}

std::string program_name(const std::string& word) {
  return split(word, '/').back();
}

// Anything else in a patch may be a Secret's data, or a container's variable.
bool only_steers_pods(const std::string& text) {
  const Json patch = Json::parse(text, nullptr, false);
  if (!patch.is_object()) return false;
  const Json leaves = patch.flatten();
  for (const auto& leaf : leaves.items())
    if (!starts_with_any(
            replace_all(leaf.key(), "/spec/template/spec/", "/spec/"),
            {"/spec/suspend", "/spec/replicas", "/spec/paused", "/spec/unschedulable",
             "/spec/nodeName", "/spec/nodeSelector", "/spec/affinity", "/spec/tolerations"}))
      return false;
  return true;
}

// The first form is the one that `init` writes.
bool only_replaces_address(const std::string& script) {
  if (matches_glob(R"(s/\b(*)\b/@*@/g; s/@*@/*/g)", script)) return true;
  const Argv parts = split(replace_all(script, "\\", ""), '/');
  return parts.size() == 4 && is_ip_address(parts[1]) && is_ip_address(parts[2]);
}

bool has_login(const std::string& word) {
  return matches_glob("*:*@*", word);
}

}  // namespace

bool Program::has_option(const std::string& name) const {
  return lists(options, name) || takes_value(name);
}

bool Program::takes_value(const std::string& name) const {
  return lists(options, name + "=");
}

const Program* program_of(std::span<const std::string> words) {
  for (const Program& program : kPrograms) {
    if (words.empty() || !lists(program.names, program_name(words.front()))) continue;
    if (*program.verbs == '\0') return &program;
    for (std::size_t i = 1; i < words.size(); ++i)
      if (program.takes_value(words[i]))
        ++i;
      else if (!words[i].starts_with('-') && words[i] != "compose")
        return lists(program.verbs, words[i]) ? &program : nullptr;
  }
  return nullptr;
}

bool is_argument(std::span<const std::string> words, const std::string& word) {
  const std::string program = program_name(words.front());
  if (program == "sed")
    return only_replaces_address(word) || (word.starts_with('/') && word == words.back());
  const bool may_assign = word == "=" || word.starts_with(kArgoSuspends) ||
                          (program == "kubectl" && (contains(words, std::string("label")) ||
                                                    contains(words, std::string("taint"))));
  return is_alphanumeric(word, "_-./@\\:,{}[]$?=") && (may_assign || !contains(word, '=')) &&
         !has_login(word) && !matches_glob("*://*", word);
}

bool is_value(const Program& program, const std::string& option, const std::string& value) {
  if (program.takes_value("--patch") && (option == "--patch" || option == "-p"))
    return only_steers_pods(value);
  if (lists(program.names, "mount") && option == "-o") return !contains(value, '=');
  return !has_login(value) && !matches_glob("http*://*", value);
}

bool is_wrapper(const std::string& word) {
  return lists("sudo env timeout exec nice xargs k3s ! if then elif else until while do",
               program_name(word));
}

bool is_path(const std::string& word) {
  return is_alphanumeric(word, "_-./{}") &&
         starts_with_any(word, {"/etc/", "/srv/", "/var/", "/usr/", "/mnt/", "/dev/", "/opt/",
                                "/run/", "/tmp/", "/home/", "/root/", "/data/", "/media/"});
}

bool is_common_word(const std::string& word) {
  const bool is_in_braces = matches_glob("{*}", word) && word == lower_case(word) &&
                            is_alphanumeric(word.substr(1, word.size() - 2), "-");
  const bool is_unit = is_alphanumeric(word, "_-.@\\") &&
                       lists("service mount target timer socket", split(word, '.').back()) &&
                       contains(word, '.');
  return is_in_braces || is_unit || is_ip_address(word) ||
         lists(
             "on off start stop restart reload status up down exec primary secondary mount umount "
             "out-of-service occ maintenance:mode >/dev/null 2>/dev/null 2>&1 >&2 -ec -euc -eu -rf "
             "-fs -sf -sS -fsS -fsSL",
             word);
}

bool asks_for_secret(const std::string& option_or_variable) {
  const std::string name = lower_case(option_or_variable);
  return lists("-p -a -w -k", name) ||
         std::ranges::any_of(words_of("pass pw secret token key auth"), [&name](const auto& part) {
           return name.find(part) != std::string::npos;
         });
}

}  // namespace ernstfall::harmless
