// Compares the GRANT lines of the page on privileges with the library's list.

#include <fstream>
#include <iostream>
#include <sstream>

#include "inbox/store/schema/needs.hpp"

int main(int count, char** arguments) {
  std::ostringstream listed;
  for (const auto& grant : inbox::store::needs::grants)
    listed << "GRANT " << grant.privileges << " ON " << grant.table.name
           << " TO " << grant.user.role << ";\n";
  std::ifstream page{count == 2 ? arguments[1] : ""};
  std::string written;
  for (std::string line; std::getline(page, line);)
    if (line.starts_with("GRANT "))
      written.append(line).append("\n");
  if (written == listed.str())
    return 0;
  std::cout << "The page must have these grants, in this order:\n"
            << listed.str();
  return 1;
}
