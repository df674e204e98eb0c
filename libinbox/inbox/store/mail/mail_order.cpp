#include "inbox/store/mail/mail_order.hpp"

#include <algorithm>
#include <tuple>

namespace inbox::store {

mail_order order_mail(std::vector<mail_place> places) {
  std::ranges::sort(places, {}, [](const mail_place& place) {
    return std::tuple{place.is_delayed,
                      place.is_delayed ? place.time : time_point{}, place.id,
                      place.is_blocked};
  });
  const auto first_delayed = std::ranges::find_if(places,
                                                  &mail_place::is_delayed);
  mail_order order;
  auto sent = places.begin();
  auto delayed = first_delayed;
  while (!order.held_since
         && (sent != first_delayed || delayed != places.end())) {
    const bool is_delayed_first = sent == first_delayed
                                  || (delayed != places.end()
                                      && delayed->time < sent->time);
    const auto& next = is_delayed_first ? *delayed++ : *sent++;
    if (next.is_blocked)
      order.held_since = next.time;
    else
      order.ids.push_back(next.id);
  }
  return order;
}

} // namespace inbox::store
