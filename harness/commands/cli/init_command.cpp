// init_command: `ernstfall init NODE...`: a cluster file from what the nodes say, and what is wrong
// with them. Changes nothing on a node, and no file that is there.

#include "harness/commands/cli/options.h"
#include "harness/commands/setup/init_cluster.h"

namespace ernstfall::cli {

void add_init(CLI::App& app, Context& context) {
  const auto [command, options] = add_command<InitRequest>(
      app, context, "init", init_cluster, "read the nodes, write a cluster file, and run `check`");
  command->add_option("nodes", options->nodes, "every node, as given to ssh: root@192.0.2.11");
  command->add_option("--output", options->output, "the new file")->capture_default_str();
  command->add_option("--name", options->choice.name, "cluster name (default: the file name)");
  command->add_option("--url", options->choice.url,
                      "service URL; the password is sent nowhere else (default: from the Ingress)");
  command
      ->add_option(
          "--resource", options->choice.resources,
          "a DRBD resource of the service; repeatable (default: followed from its pods or units)")
      ->allow_extra_args(false);
  command
      ->add_option("--client", options->client,
                   "for a service without WebDAV: 'postgresql host=HOST dbname=NAME', 'folder "
                   "/mnt/share' or './own-client'")
      ->excludes("--url");
  command->add_option("--ca", options->choice.ca_file, "its CA file (default: the system's)");
  command->add_option("--user", options->choice.user, "a service user reserved for test runs");
  command->add_option("--password-file", options->choice.password.name, "its password (mode 0600)");
  command->add_option("--power", options->power,
                      "command that switches power, called with a node name and on, off or status: "
                      "'./power' or 'ernstfall lab power --lab NAME'");
  command->add_option("--identity", options->identity, "private key (default: ssh's)");
  command->add_option("--known-hosts", options->known_hosts, "host key file (default: ssh's)");
  command
      ->add_option("--time-scale", options->choice.time_scale,
                   "for slow nodes: multiplies every deadline")
      ->check(CLI::Range(1.0, 1000.0));
  command->add_option("--k3d", options->k3d, "instead of nodes: the name of a k3d cluster")
      ->excludes("nodes", "--power", "--identity", "--known-hosts", "--resource");
  add_language_option(*command, options->language);
}

}  // namespace ernstfall::cli
