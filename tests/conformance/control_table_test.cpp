#define CAF_SUITE conformance_control_table
#include "operators.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

using texts = std::vector<std::string>;

texts names(const std::vector<control_line>& of) {
  texts all;
  for (const auto& l : of)
    all.push_back(l.kind + ":" + l.name + "=" + l.value);
  std::ranges::sort(all);
  return all;
}

} // namespace

CONFORMANCE("O-1", "a control table is made when somebody needs it first") {
  stand s{where};
  const operator_beside ada{s};
  const control_table told{ada.speaks(), s.queue().description.name()};
  CAF_CHECK(!unbox(told.exists(ada.on())));
  check_refused(refusal(told.read(ada.on())), errc::schema);
  unbox(told.create(ada.on()));
  unbox(told.create(ada.on()));
  CAF_CHECK(unbox(told.exists(ada.on())));
  CAF_CHECK(unbox(told.read(ada.on())).empty());
}

CONFORMANCE("O-1", "its lines change only from what was expected") {
  stand s{where};
  const operator_beside ada{s};
  const operator_beside bob{s};
  const control_table told{ada.speaks(), s.queue().description.name()};
  unbox(told.create(ada.on()));
  const std::string name = "jobs ä " + std::string(300, 'n');
  CAF_CHECK(unbox(told.add(ada.on(), {"pause", name, "one"})));
  CAF_CHECK(!unbox(told.add(bob.on(), {"pause", name, "two"})));
  CAF_CHECK(unbox(told.add(bob.on(), {"pause", "Jobs", "one"})));
  CAF_CHECK(unbox(told.add(bob.on(), {"pause", "jobs", "one"}))); // another one
  CAF_CHECK(unbox(told.add(ada.on(), {"cancel", name, "one"})));
  CAF_CHECK(!unbox(told.change(bob.on(), {"pause", name, "three"}, "two")));
  CAF_CHECK(unbox(told.change(bob.on(), {"pause", name, "two"}, "one")));
  CAF_CHECK(
    names(unbox(told.read(ada.on(), "pause")))
    == (texts{"pause:Jobs=one", "pause:" + name + "=two", "pause:jobs=one"}));
  CAF_CHECK(unbox(told.remove(ada.on(), "pause", name)));
  CAF_CHECK(!unbox(told.remove(bob.on(), "pause", name)));
  CAF_CHECK_EQUAL(unbox(told.read(ada.on())).size(), 3u);
}

CONFORMANCE("O-1", "a question mark in a schema's name is not a placeholder") {
  stand s{where};
  const operator_beside ada{s};
  const auto schema = s.is_sqlite() ? "why?" : s.place_name() + "?";
  const auto quoted = ada.speaks().quote(schema);
  unbox(ada.on().execute(
    (s.is_sqlite() ? "ATTACH ':memory:' AS " : "CREATE SCHEMA ") + quoted, {}));
  const control_table told{ada.speaks(),
                           unbox(table_name::make(schema, "jobs"))};
  unbox(told.create(ada.on()));
  CAF_CHECK(told.add(ada.on(), {"pause", "jobs", "one"}) == true);
  CAF_CHECK(told.change(ada.on(), {"pause", "jobs", "two"}, "one") == true);
  CAF_CHECK(told.read(ada.on(), "pause").transform(names)
            == texts{"pause:jobs=two"});
  CAF_CHECK(told.remove(ada.on(), "pause", "jobs") == true);
  if (!s.is_sqlite())
    s.db().run("DROP SCHEMA " + quoted + (s.is_postgres() ? " CASCADE" : ""));
}
