# Installs RKE2, unless user data has already done it at boot. Does not start it.
source lib/check-image.sh
source lib/install.sh
source lib/keep-routes.sh
source lib/order-imports.sh
source lib/ownership.sh
mark_own_rke2
check_image
install_rke2
order_imports
keep_routes
answer "{\"version\":\"$RKE2_VERSION\",\"fresh\":${fresh:?}}"
