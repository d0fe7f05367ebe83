// libvirt_xml: the XML of a domain, a storage pool and a network.
#include "lab/machines/libvirt_xml.h"

#include <pugixml.hpp>
#include <sstream>
#include <utility>

#include "lab/machines/virtual.h"

namespace ernstfall {
namespace {

using Attributes = std::initializer_list<std::pair<const char*, std::string>>;
pugi::xml_node add(pugi::xml_node parent, const char* name, const Attributes& attributes,
                   const std::string& text = {}) {
  pugi::xml_node node = parent.append_child(name);
  for (const auto& [key, value] : attributes) node.append_attribute(key).set_value(value.c_str());
  if (!text.empty()) node.text().set(text.c_str());
  return node;
}

std::string as_text(const pugi::xml_document& document) {
  std::ostringstream text;
  document.save(text, "  ", pugi::format_default | pugi::format_no_declaration);
  return text.str();
}

void add_disk(pugi::xml_node devices, const std::string& file, const char* device,
              const char* format, const char* cache) {
  const bool shared = std::string_view(format) == "raw";
  pugi::xml_node disk = add(devices, "disk", {{"type", "file"}, {"device", "disk"}});
  if (shared) disk.append_attribute("snapshot").set_value("no");
  add(disk, "driver", {{"name", "qemu"}, {"type", format}, {"cache", cache}});
  add(disk, "source", {{"file", file}});
  add(disk, "target", {{"dev", device}, {"bus", "virtio"}});
  if (shared) add(disk, "readonly", {});
}

}  // namespace

std::string domain_xml(const LibvirtDomain& it) {
  pugi::xml_document document;
  const pugi::xml_node xml = add(document, "domain", {{"type", it.emulated ? "qemu" : "kvm"}});
  add(xml, "name", {}, it.name);
  add(xml, "uuid", {}, it.uuid);
  add(xml, "memory", {{"unit", "MiB"}}, std::to_string(it.memory_bytes >> 20U));
  add(xml, "vcpu", {}, "1");
  const pugi::xml_node os = add(xml, "os", {});
  add(os, "type", {{"arch", "x86_64"}, {"machine", "pc"}}, "hvm");
  const auto file = [&](const std::string& name) { return it.folder + "/" + name; };
  add(os, "kernel", {}, file(it.kernel));
  add(os, "initrd", {}, file(it.initrd));
  add(os, "cmdline", {}, it.command_line);
  add(add(xml, "features", {}), "acpi", {});
  if (it.emulated) {
    const pugi::xml_node cpu = add(xml, "cpu", {{"mode", "custom"}, {"match", "exact"}});
    add(cpu, "model", {{"fallback", "forbid"}}, kEmulatedCpu);
    for (const char* feature : kEmulatedCpuFeatures)
      add(cpu, "feature", {{"policy", "require"}, {"name", feature}});
  } else {
    add(xml, "cpu", {{"mode", "host-passthrough"}});
  }
  const pugi::xml_node devices = add(xml, "devices", {});
  add_disk(devices, file(it.root), "vda", "qcow2", "writeback");
  if (!it.modules.empty()) add_disk(devices, file(it.modules), "vdb", "raw", "writeback");
  // Nothing that the guest flushed may be lost with the process.
  if (!it.data.empty())
    add_disk(devices, file(it.data), it.modules.empty() ? "vdb" : "vdc", "qcow2", "none");
  const bool bridged = !it.bridge.empty();
  const pugi::xml_node card = add(devices, "interface", {{"type", bridged ? "bridge" : "network"}});
  add(card, "mac", {{"address", it.mac}});
  if (bridged)
    add(card, "source", {{"bridge", it.bridge}});
  else
    add(card, "source", {{"network", it.network}});
  add(card, "model", {{"type", "virtio"}});
  const pugi::xml_node serial = add(devices, "serial", {{"type", "file"}});
  add(serial, "source", {{"path", file(it.console)}});
  add(serial, "target", {{"port", "0"}});
  add(devices, "memballoon", {{"model", "none"}});
  const pugi::xml_node random = add(devices, "rng", {{"model", "virtio"}});
  add(random, "backend", {{"model", "random"}}, "/dev/urandom");
  return as_text(document);
}

std::string pool_xml(const std::string& name, const std::string& uuid, const std::string& folder) {
  pugi::xml_document document;
  const pugi::xml_node xml = add(document, "pool", {{"type", "dir"}});
  add(xml, "name", {}, name);
  add(xml, "uuid", {}, uuid);
  add(add(xml, "target", {}), "path", {}, folder);
  return as_text(document);
}

// An isolated network with static addresses.
std::string network_xml(const std::string& name, const std::string& uuid,
                        const Topology& topology) {
  pugi::xml_document document;
  const pugi::xml_node xml = document.append_child("network");
  add(xml, "name", {}, name);
  add(xml, "uuid", {}, uuid);
  add(xml, "bridge", {{"stp", "off"}, {"delay", "0"}});
  add(xml, "dns", {{"enable", "no"}});
  add(xml, "ip", {{"address", topology.gateway()}, {"prefix", topology.prefix_length()}});
  return as_text(document);
}

}  // namespace ernstfall
