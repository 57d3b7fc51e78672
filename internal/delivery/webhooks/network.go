package webhooks

import (
	"fmt"
	"net/netip"
	"slices"
)

// reservedNetworks lists the IANA special-purpose ranges, including loopback, private and cloud metadata
// addresses.
var reservedNetworks = []string{
	"0.0.0.0/8", "10.0.0.0/8", "100.64.0.0/10", "127.0.0.0/8", "169.254.0.0/16", "172.16.0.0/12", "192.0.0.0/24", "192.0.2.0/24",
	"192.31.196.0/24", "192.52.193.0/24", "192.88.99.0/24", "192.168.0.0/16", "192.175.48.0/24", "198.18.0.0/15", "198.51.100.0/24",
	"203.0.113.0/24", "224.0.0.0/4", "240.0.0.0/4",
	"2001::/23", "2001:db8::/32", "2002::/16", "2620:4f:8000::/48", "3fff::/20",
}

// globalUnicast contains all public IPv6 addresses, and some reserved ranges.
const globalUnicast = "2000::/3"

// nat64Prefix is the NAT64 prefix (RFC 6052). The last four bytes are the IPv4 address.
const nat64Prefix = "64:ff9b::/96"

// CheckAddress returns an error unless addr is public or in one of the allowed networks (WH1).
func CheckAddress(addr netip.Addr, allowed []netip.Prefix) error {
	if isAllowed(addr, allowed) {
		return nil
	}
	addr = normalizeAddr(addr)
	if netip.MustParsePrefix(nat64Prefix).Contains(addr) {
		b := addr.As16()
		addr = netip.AddrFrom4([4]byte(b[12:]))
	}
	within := func(network string) bool { return netip.MustParsePrefix(network).Contains(addr) }
	if !addr.IsValid() || slices.ContainsFunc(reservedNetworks, within) || addr.Is6() && !within(globalUnicast) {
		return fmt.Errorf("%s is not a public address: an operator can allow its network with --webhook-networks", addr)
	}
	return nil
}

// checkUnencrypted permits plaintext only to allowed networks.
func checkUnencrypted(addr netip.Addr, allowed []netip.Prefix) error {
	if isAllowed(addr, allowed) {
		return nil
	}
	return fmt.Errorf("%s is not in --webhook-networks, so TLS is required", normalizeAddr(addr))
}

func isAllowed(addr netip.Addr, allowed []netip.Prefix) bool {
	return slices.ContainsFunc(allowed, func(p netip.Prefix) bool { return p.Contains(normalizeAddr(addr)) })
}

// normalizeAddr unmaps IPv4-in-IPv6 and drops the zone.
func normalizeAddr(addr netip.Addr) netip.Addr { return addr.Unmap().WithZone("") }
