package server

import (
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/httpapi"
	"github.com/scrip-engine/scrip/internal/auth/staff"
)

// signInSettings configures single sign-on.
type signInSettings struct {
	OIDCIssuer       string     `name:"oidc-issuer" help:"OpenID Connect issuer URL for console single sign-on." placeholder:"URL" env:"SCRIP_OIDC_ISSUER"`
	OIDCClientID     string     `name:"oidc-client-id" help:"OIDC client ID." env:"SCRIP_OIDC_CLIENT_ID"`
	OIDCClientSecret Secret     `name:"oidc-client-secret" help:"OIDC client secret, as @FILE. Prefer SCRIP_OIDC_CLIENT_SECRET or the configuration file." placeholder:"@FILE" env:"SCRIP_OIDC_CLIENT_SECRET"`
	OIDCName         string     `name:"oidc-name" help:"Provider name shown on the sign-in page. Defaults to the issuer's host." env:"SCRIP_OIDC_NAME"`
	OIDCRoles        groupRoles `name:"oidc-roles" help:"Comma-separated mappings from provider groups to roles." placeholder:"GROUP=ROLE,…" env:"SCRIP_OIDC_ROLES"`
	OIDCGroups       string     `name:"oidc-groups-claim" help:"ID token claim that lists the user's groups." default:"groups" env:"SCRIP_OIDC_GROUPS_CLAIM"`
	OIDCScopes       string     `name:"oidc-scopes" help:"Comma-separated scopes to request in addition to openid." default:"email,profile" env:"SCRIP_OIDC_SCOPES"`
}

type groupRoles map[string]staff.Role

// UnmarshalText parses GROUP=ROLE pairs, if any.
func (g *groupRoles) UnmarshalText(text []byte) error {
	*g = groupRoles{}
	for entry := range strings.SplitSeq(string(text), ",") {
		if entry = strings.TrimSpace(entry); entry == "" {
			continue
		}
		at := strings.LastIndexByte(entry, '=') // group names may contain '='
		if at < 1 {
			return fmt.Errorf("%q is not of the form GROUP=ROLE", entry)
		}
		role, err := staff.ParseRole(entry[at+1:])
		if err != nil {
			return err
		}
		(*g)[entry[:at]] = role
	}
	return nil
}

func (g groupRoles) String() string {
	all := make([]string, 0, len(g))
	for group, role := range g {
		all = append(all, group+"="+role.String())
	}
	slices.Sort(all)
	return strings.Join(all, ",")
}

func (s *signInSettings) check(publicURL string) error {
	u, err := url.Parse(s.OIDCIssuer)
	switch {
	case s.OIDCIssuer == "" && (s.OIDCClientID != "" || s.OIDCClientSecret != "" || s.OIDCName != "" || len(s.OIDCRoles) > 0):
		return errors.New("--oidc-issuer is missing: the other OIDC settings require it")
	case s.OIDCIssuer == "":
		return nil
	case err != nil || u.Scheme != "https" && u.Scheme != "http" || u.Host == "":
		return fmt.Errorf("--oidc-issuer %q is not of the form https://host", s.OIDCIssuer)
	case s.OIDCClientID == "":
		return errors.New("--oidc-issuer needs --oidc-client-id")
	case len(s.OIDCRoles) == 0:
		return errors.New("--oidc-issuer needs --oidc-roles: otherwise no user can sign in")
	case publicURL == "":
		return errors.New("--oidc-issuer needs --public-url for the redirect URI")
	}
	return nil
}

// provider returns nil if single sign-on is not configured.
func (s *signInSettings) provider(publicURL string) (*httpapi.Provider, error) {
	if s.OIDCIssuer == "" {
		return nil, nil
	}
	clientSecret, err := s.OIDCClientSecret.Reveal("oidc-client-secret")
	if err != nil {
		return nil, err
	}
	name := s.OIDCName
	if u, err := url.Parse(s.OIDCIssuer); err == nil && name == "" {
		name = u.Hostname()
	}
	return &httpapi.Provider{Issuer: s.OIDCIssuer, ClientID: s.OIDCClientID, ClientSecret: clientSecret, Name: name, PublicURL: publicURL,
		Scopes: strings.FieldsFunc(s.OIDCScopes, func(r rune) bool { return r == ',' || r == ' ' }), GroupsClaim: s.OIDCGroups, Roles: s.OIDCRoles}, nil
}
