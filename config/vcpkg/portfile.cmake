# Builds the checkout that this port lies in:
#   vcpkg install libinbox --overlay-ports=config/vcpkg
set(SOURCE_PATH "${CURRENT_PORT_DIR}/../..")
vcpkg_check_linkage(ONLY_STATIC_LIBRARY)
vcpkg_check_features(OUT_FEATURE_OPTIONS components FEATURES
  actors INBOX_ACTORS
  http INBOX_HTTP
  kafka INBOX_KAFKA
  nats INBOX_NATS
  nodes INBOX_NODES
  postgres INBOX_POSTGRES
  rabbitmq INBOX_RABBITMQ
  redis INBOX_REDIS
  sqlite INBOX_SQLITE)
vcpkg_cmake_configure(SOURCE_PATH "${SOURCE_PATH}" OPTIONS ${components}
  -DINBOX_APPS=OFF -DINBOX_MONITOR=OFF -DINBOX_MYSQL=OFF -DINBOX_TESTS=OFF -DINBOX_TOML=ON)
vcpkg_cmake_install()
vcpkg_cmake_config_fixup(PACKAGE_NAME inbox CONFIG_PATH lib/cmake/inbox)
vcpkg_fixup_pkgconfig()
file(REMOVE_RECURSE "${CURRENT_PACKAGES_DIR}/debug/include")
file(INSTALL "${CMAKE_CURRENT_LIST_DIR}/usage" DESTINATION "${CURRENT_PACKAGES_DIR}/share/${PORT}")
vcpkg_install_copyright(FILE_LIST "${SOURCE_PATH}/LICENSE")
