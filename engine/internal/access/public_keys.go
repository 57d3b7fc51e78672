package access

import (
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

func patchPublicKeys(c *core.Call, input wire.Opt[wire.PublicKeysUpdate]) (out catalog.PublicKeysPatch, err error) {
	if input.Null {
		return catalog.PublicKeysPatch{Origins: catalog.Clear[[]string](), Allow: catalog.Clear[[]string]()}, nil
	}
	origins, allow := input.Value.Origins, input.Value.Allow
	origins.Value = slices.Clone(origins.Value)
	if len(origins.Value) > catalog.OriginsMax {
		return out, core.Field(c, wire.KeyInvalidPayload, "public_keys.origins", fmt.Sprintf("has more than %d origins", catalog.OriginsMax))
	}
	for i, origin := range origins.Value {
		if origins.Value[i] = normalizeOrigin(origin); origins.Value[i] == "" {
			return out, core.Field(c, wire.KeyInvalidPayload, fmt.Sprintf("public_keys.origins[%d]", i),
				"must be an origin without a path, such as https://shop.example")
		}
	}
	for i, act := range allow.Value {
		if !slices.Contains(redemption.PublicActions, act) {
			return out, core.Field(c, wire.KeyInvalidPayload, fmt.Sprintf("public_keys.allow[%d]", i),
				"must be one of "+strings.Join(redemption.PublicActions, ", "))
		}
	}
	return catalog.PublicKeysPatch{Origins: domain.PatchOf(origins), Allow: domain.PatchOf(allow)}, nil
}

// normalizeOrigin returns the origin with a lowercase host and no default port, or "" if it is invalid.
func normalizeOrigin(text string) string {
	u, err := url.Parse(strings.TrimSuffix(text, "/"))
	if err != nil || u.Scheme != "https" && u.Scheme != "http" || u.Hostname() == "" || strings.ContainsAny(u.Host, "* ") ||
		u.User != nil || u.Path != "" || u.RawQuery != "" || u.Fragment != "" || len(text) > catalog.RefBytesMax {
		return ""
	}
	host := strings.ToLower(u.Host)
	if port := u.Port(); port == "" || u.Scheme == "https" && port == "443" || u.Scheme == "http" && port == "80" {
		host = strings.TrimSuffix(host, ":"+port)
	}
	return u.Scheme + "://" + host
}

func renderPublicKeys(k *catalog.PublicKeys) wire.PublicKeys {
	out := wire.PublicKeys{Origins: []string{}, Allow: []string{}}
	out.Origins, out.Allow = append(out.Origins, k.Origins...), append(out.Allow, k.Allow...)
	return out
}
