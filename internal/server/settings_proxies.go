package server

import (
	"fmt"
	"net/netip"
	"strings"
)

// proxyList is a comma-separated list of networks or single addresses.
type proxyList []netip.Prefix

// UnmarshalText parses the list, which may be empty.
func (l *proxyList) UnmarshalText(text []byte) error {
	*l = nil
	for _, entry := range strings.Split(string(text), ",") {
		if entry = strings.TrimSpace(entry); entry == "" {
			continue
		}
		network, err := netip.ParsePrefix(entry)
		if addr, isAddr := netip.ParseAddr(entry); isAddr == nil {
			network, err = addr.Prefix(addr.BitLen())
		}
		if err != nil {
			return fmt.Errorf("%q is not an IP address or a network such as 10.0.0.0/8", entry)
		}
		*l = append(*l, network.Masked())
	}
	return nil
}

func (l proxyList) String() string {
	all := make([]string, len(l))
	for i, network := range l {
		all[i] = network.String()
	}
	return strings.Join(all, ",")
}
