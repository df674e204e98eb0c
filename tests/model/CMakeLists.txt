# The ten guarantees of durable actors, judged by a model; see README.md.
if(NOT (TARGET inbox::stand AND INBOX_MYSQL))
  return()
endif()

inbox_program(model_driver SOURCES driver.cpp
  LINK inbox::stand inbox::mysql MySQLConnector::MySQLConnector SQLiteCpp)
