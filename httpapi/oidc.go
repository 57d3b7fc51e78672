package httpapi

import (
	"context"
	"crypto/subtle"
	"errors"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

// Provider configures single sign-on with OpenID Connect. A user's groups determine their role.
type Provider struct {
	Issuer, ClientID, ClientSecret string
	// Name is shown on the sign-in page.
	Name string
	// PublicURL is the address of this server for browsers.
	PublicURL string
	// Scopes are requested in addition to openid.
	Scopes []string
	// GroupsClaim names the claim that lists groups. Roles maps groups to roles.
	GroupsClaim string
	Roles       map[string]staff.Role
}

// provider caches OIDC discovery, which runs at the first sign-in.
type provider struct {
	Provider
	client *http.Client

	mu         sync.Mutex
	discovered *oidc.Provider // guarded by mu
}

const (
	// cookieProvider binds the callback to the browser that started the sign-in.
	cookieProvider   = "__Host-scrip-provider"
	oidcStateTTL     = 10 * time.Minute
	oidcTimeout      = 5 * time.Second
	oidcRedirectPath = "/console/entered"
)

func newProvider(p *Provider) *provider {
	if p == nil {
		return nil
	}
	return &provider{Provider: *p, client: &http.Client{Timeout: oidcTimeout, Transport: newProviderTransport()}}
}

// newProviderTransport pings a silent HTTP/2 connection. Otherwise every sign-in would wait on a dead one.
func newProviderTransport() *http.Transport {
	return &http.Transport{
		Proxy:           http.ProxyFromEnvironment,
		IdleConnTimeout: time.Minute,
		HTTP2:           &http.HTTP2Config{SendPingTimeout: oidcTimeout, PingTimeout: oidcTimeout},
	}
}

func (p *provider) config(ctx context.Context) (*oidc.Provider, *oauth2.Config, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.discovered == nil {
		known, err := oidc.NewProvider(ctx, p.Issuer)
		if err != nil {
			return nil, nil, err
		}
		p.discovered = known
	}
	return p.discovered, &oauth2.Config{ClientID: p.ClientID, ClientSecret: p.ClientSecret, Endpoint: p.discovered.Endpoint(),
		RedirectURL: strings.TrimSuffix(p.PublicURL, "/") + oidcRedirectPath, Scopes: append([]string{oidc.ScopeOpenID}, p.Scopes...)}, nil
}

// beginSSO handles POST /staff/v1/provider, returning the authorization URL.
func beginSSO(x *exchange) error {
	if err := x.requireSameOrigin(); err != nil {
		return err
	}
	p := x.server.provider.Load()
	if p == nil {
		return reject(wire.KeyNotSupported, "Single sign-on is not configured: sign in with a password")
	}
	_, config, err := p.config(oidc.ClientContext(x.ctx, p.client))
	if err != nil {
		return x.providerFailed(p, err)
	}
	state, nonce, verifier := oauth2.GenerateVerifier(), oauth2.GenerateVerifier(), oauth2.GenerateVerifier()
	x.setCookie(cookieProvider, state+"."+nonce+"."+verifier, oidcStateTTL)
	return x.json(&wire.StaffProvider{Object: "staff_provider", URL: config.AuthCodeURL(state, oidc.Nonce(nonce), oauth2.S256ChallengeOption(verifier))})
}

// completeSSO handles POST /staff/v1/provider/session, the OIDC callback.
func completeSSO(x *exchange) error {
	return startSession(x, func(ctx context.Context, c engine.Call, from auth.Visitor, req *wire.StaffProviderEnter) (*auth.Entry, error) {
		stored := strings.Split(string(x.http.Request.Header.Cookie(cookieProvider)), ".")
		x.setCookie(cookieProvider, "", 0) // single use
		p := x.server.provider.Load()
		if p == nil || len(stored) != 3 || subtle.ConstantTimeCompare([]byte(stored[0]), []byte(req.State)) != 1 {
			return nil, reject(wire.KeyUnauthorized, "The sign-in expired or was started in another browser: sign in again")
		}
		identity, err := p.identify(ctx, req.Code, stored[1], stored[2])
		if err != nil {
			if _, known := toWireError(err); known {
				return nil, err
			}
			return nil, x.providerFailed(p, err)
		}
		return x.server.engine.Access.EnterStaff(ctx, c, from, identity)
	})
}

// providerFailed logs err and returns a generic retryable error.
func (x *exchange) providerFailed(p *provider, err error) error {
	x.server.log.Warn("single sign-on failed", "issuer", p.Issuer, "error", err)
	return reject(wire.KeyUnavailable, "The identity provider returned an unexpected response; see the server log")
}

// identify exchanges the authorization code for a verified identity.
func (p *provider) identify(ctx context.Context, code, nonce, verifier string) (*auth.Identity, error) {
	ctx = oidc.ClientContext(ctx, p.client)
	known, config, err := p.config(ctx)
	if err != nil {
		return nil, err
	}
	token, err := config.Exchange(ctx, code, oauth2.VerifierOption(verifier))
	if err != nil {
		return nil, err
	}
	raw, _ := token.Extra("id_token").(string)
	id, err := known.Verifier(&oidc.Config{ClientID: p.ClientID}).Verify(ctx, raw)
	if err != nil {
		return nil, err
	}
	if subtle.ConstantTimeCompare([]byte(id.Nonce), []byte(nonce)) != 1 {
		return nil, reject(wire.KeyUnauthorized, "The identity provider's response belongs to another sign-in: sign in again")
	}
	claims := map[string]any{}
	if err := id.Claims(&claims); err != nil {
		return nil, err
	}
	if claims["email"] == nil || claims[p.GroupsClaim] == nil {
		if err := addUserInfo(ctx, known, token, id.Subject, claims); err != nil {
			return nil, err
		}
	}
	identity, err := p.read(claims)
	if err != nil {
		return nil, err
	}
	identity.Issuer, identity.Subject = id.Issuer, id.Subject
	return identity, nil
}

// addUserInfo fills in missing claims from the UserInfo endpoint (OpenID Connect Core, 5.4).
func addUserInfo(ctx context.Context, known *oidc.Provider, token *oauth2.Token, subject string, claims map[string]any) error {
	if known.UserInfoEndpoint() == "" {
		return nil
	}
	info, err := known.UserInfo(ctx, oauth2.StaticTokenSource(token))
	if err != nil {
		return err
	}
	if info.Subject != subject {
		return errors.New("the userinfo subject does not match the ID token")
	}
	more := map[string]any{}
	if err := info.Claims(&more); err != nil {
		return err
	}
	for name, value := range more {
		if claims[name] == nil {
			claims[name] = value
		}
	}
	return nil
}

// emailVerified interprets email_verified. Some providers omit it because they own all addresses, and
// some send a string.
func emailVerified(input any) bool {
	switch input := input.(type) {
	case nil:
		return true
	case bool:
		return input
	case string:
		return strings.EqualFold(input, "true")
	}
	return false
}

// tooManyGroups detects Entra ID's overage claim, sent for more than 200 groups.
func tooManyGroups(claims map[string]any, groups string) bool {
	elsewhere, _ := claims["_claim_names"].(map[string]any)
	return claims[groups] == nil && (elsewhere[groups] != nil || claims["hasgroups"] != nil)
}

// read extracts the email address, name and role from claims.
func (p *provider) read(claims map[string]any) (*auth.Identity, error) {
	email, _ := claims["email"].(string)
	name, _ := claims["name"].(string)
	if email == "" || !emailVerified(claims["email_verified"]) {
		return nil, reject(wire.KeyForbidden, "The identity provider returned no verified email address")
	}
	if tooManyGroups(claims, p.GroupsClaim) {
		return nil, reject(wire.KeyForbidden, "The identity provider omitted your groups because there are too many: configure it to send only groups assigned to Scrip")
	}
	role := staff.Role(0)
	groups, isList := claims[p.GroupsClaim].([]any)
	if !isList {
		groups = []any{claims[p.GroupsClaim]} // such as the domain of a company
	}
	for _, group := range groups {
		group, _ := group.(string)
		if r := p.Roles[group]; r != 0 && (role == 0 || r < role) { // lower roles are more privileged
			role = r
		}
	}
	if role == 0 {
		return nil, reject(wire.KeyForbidden, "None of your groups is mapped to a role: contact your administrator")
	}
	return &auth.Identity{Email: email, Name: name, Role: role}, nil
}
