// selectors: terms are alternatives, and the expressions within one all have to hold.
#include "harness/input/kubernetes/selectors.h"

#include "harness/foundation/core/lists.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace {

bool expression_holds(const Json& expression, const Json& value) {
  const std::string how = json_text_at(expression, {"operator"});
  const Json& values = json_at(expression, {"values"});
  if (how == "In" || how == "NotIn") return contains(values, value) == (how == "In");
  if (how == "Exists" || how == "DoesNotExist") return value.is_null() != (how == "Exists");
  if (value.is_null() || values.empty()) return false;
  const double difference = kubernetes_quantity(value) - kubernetes_quantity(values.front());
  return how == "Gt" ? difference > 0 : difference < 0;
}

}  // namespace

bool matches_labels(const Json& selector, const Json& object) {
  const Json& labels = json_at(object, {"metadata", "labels"});
  for (const auto& [key, value] : json_at(selector, {"matchLabels"}).items())
    if (json_at(labels, {key.c_str()}) != value) return false;
  return std::ranges::all_of(objects_of(selector, "matchExpressions"), [&labels](const Json& one) {
    return expression_holds(one, json_at(labels, {text_of(one, "key").c_str()}));
  });
}

bool matches_node(const Json& selector, const Json& node) {
  const auto names_it = [&node](const Json& field) {
    return expression_holds(field, json_at(node, {"metadata", "name"}));
  };
  return selector.is_null() ||
         std::ranges::any_of(objects_of(selector, "nodeSelectorTerms"), [&](const Json& term) {
           return matches_labels(term, node) &&
                  std::ranges::all_of(objects_of(term, "matchFields"), names_it);
         });
}

bool tolerates(const Json& pod, const Json& taint) {
  return std::ranges::any_of(
      objects_of(json_at(pod, {"spec"}), "tolerations"), [&taint](const Json& one) {
        const auto fits = [&](const char* key) {
          return text_of(one, key).empty() || text_of(one, key) == text_of(taint, key);
        };
        return fits("key") && fits("effect") &&
               (text_of(one, "operator") == "Exists" ||
                text_of(one, "value") == text_of(taint, "value"));
      });
}

double kubernetes_quantity(const Json& value) {
  const std::string text = json_text_at(value, {});
  if (text.ends_with('m'))
    return parse_number<double>(text.substr(0, text.size() - 1)).value_or(0) / 1000;
  return parse_number<double>(text).value_or(
      static_cast<double>(kubernetes_bytes(text).value_or(0)));
}

}  // namespace ernstfall
