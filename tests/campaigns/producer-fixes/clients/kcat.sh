exec kcat -P -E -b "$BOOTSTRAP" -K ' ' \
# SETTINGS
  -t "$TOPIC"
