package webhooks

import (
	"fmt"
	"net/netip"
	"slices"
)

// reserved are networks of the IANA registries of special addresses: a server's own, those of its
// neighbours, and of what tells machines of a cloud their secrets.
var reserved = []string{
	"0.0.0.0/8", "10.0.0.0/8", "100.64.0.0/10", "127.0.0.0/8", "169.254.0.0/16", "172.16.0.0/12", "192.0.0.0/24", "192.0.2.0/24",
	"192.31.196.0/24", "192.52.193.0/24", "192.88.99.0/24", "192.168.0.0/16", "192.175.48.0/24", "198.18.0.0/15", "198.51.100.0/24",
	"203.0.113.0/24", "224.0.0.0/4", "240.0.0.0/4",
	"2001::/23", "2001:db8::/32", "2002::/16", "2620:4f:8000::/48", "3fff::/20",
}

// global has all public addresses of IPv6, and those of reserved that are within it.
const global = "2000::/3"

// translated has those of IPv4 as a network without it sees them (NAT64, RFC 6052). The last four bytes are the address.
const translated = "64:ff9b::/96"

// CheckAddress returns why nothing is sent to an address (WH1). own are the networks that whoever runs the
// server has named.
func CheckAddress(addr netip.Addr, own []netip.Prefix) error {
	if isOwn(addr, own) {
		return nil
	}
	addr = plain(addr)
	if netip.MustParsePrefix(translated).Contains(addr) {
		b := addr.As16()
		addr = netip.AddrFrom4([4]byte(b[12:]))
	}
	within := func(network string) bool { return netip.MustParsePrefix(network).Contains(addr) }
	if !addr.IsValid() || slices.ContainsFunc(reserved, within) || addr.Is6() && !within(global) {
		return fmt.Errorf("%s is not a public address: an operator can allow its network with --webhook-networks", addr)
	}
	return nil
}

// checkUnencrypted returns why nothing is sent to an address without TLS.
func checkUnencrypted(addr netip.Addr, own []netip.Prefix) error {
	if isOwn(addr, own) {
		return nil
	}
	return fmt.Errorf("%s is not in --webhook-networks, so TLS is required", plain(addr))
}

func isOwn(addr netip.Addr, own []netip.Prefix) bool {
	return slices.ContainsFunc(own, func(p netip.Prefix) bool { return p.Contains(plain(addr)) })
}

// plain is 10.0.0.1 for ::ffff:10.0.0.1.
func plain(addr netip.Addr) netip.Addr { return addr.Unmap().WithZone("") }
