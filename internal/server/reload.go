package server

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/alecthomas/kong"
)

// LiveSettings lists the reloadable settings. Others require a restart.
var LiveSettings = []string{
	"log-level", "stop-after", "shutdown-timeout", "ops-token", "trusted-proxies", "webhook-networks",
	"mail-server", "mail-from", "mail-user", "mail-password", "mail-tls", "mail-hello",
	"oidc-issuer", "oidc-client-id", "oidc-client-secret", "oidc-name", "oidc-roles", "oidc-groups-claim", "oidc-scopes",
}

// reload rereads the configuration and the files it references, and logs the result.
func (s *server) reload(p Process) {
	if s.tls != nil {
		s.tls.certificate.Renew() // logs its own result
	}
	if s.opsCert != nil {
		s.opsCert.Renew()
	}
	if s.opsCA != nil {
		s.opsCA.Renew()
	}
	taken, later, err := s.reloadSettings(p)
	switch {
	case err != nil:
		s.log.Error("configuration reload failed; keeping the previous settings", "error", OneLine(err.Error()))
	case len(later) > 0:
		s.log.Warn("configuration reloaded; some changes need a restart", "taken", strings.Join(taken, ", "), "need_a_restart", strings.Join(later, ", "))
	default:
		s.log.Info("configuration reloaded", "taken", strings.Join(taken, ", "))
	}
}

// reloadSettings applies all changed reloadable settings, or none.
func (s *server) reloadSettings(p Process) (taken, later []string, err error) {
	next, settings, err := p.Reparse()
	if err != nil {
		return nil, nil, err
	}
	if err := settings.Check(); err != nil {
		return nil, nil, err
	}
	values, err := settingValues(next)
	if err != nil {
		return nil, nil, err
	}
	before, flags := *s.settings, p.Parsed.Selected().Flags
	for i, flag := range next.Selected().Flags { // parallel to flags
		switch {
		case values[flag.Name] == s.values[flag.Name]:
		case slices.Contains(LiveSettings, flag.Name):
			flags[i].Target.Set(flag.Target)
			taken = append(taken, flag.Name)
		default:
			later = append(later, flag.Name)
		}
	}
	if err := s.applySettings(); err != nil {
		*s.settings = before
		return nil, nil, errors.Join(err, restartHint(later))
	}
	for _, name := range taken {
		s.values[name] = values[name]
	}
	return taken, later, nil
}

// restartHint names the deferred settings, which may explain why a partial reload is invalid.
func restartHint(later []string) error {
	if len(later) == 0 {
		return nil
	}
	return fmt.Errorf("a restart would also apply %s", strings.Join(later, ", "))
}

// applySettings applies the reloadable settings atomically.
func (s *server) applySettings() error {
	if err := s.settings.Check(); err != nil {
		return err
	}
	mailer, err := s.settings.mailer(s.settings.PublicURL)
	if err != nil {
		return err
	}
	provider, err := s.settings.provider(s.settings.PublicURL)
	if err != nil {
		return err
	}
	if err := s.applyOpsToken(); err != nil {
		return err
	}
	s.level.Set(s.settings.logLevel())
	s.hasMailServer.Store(mailer != nil)
	s.engine.Services().Access.UseMailer(mailer)
	s.api.UseProvider(provider)
	s.api.UseProxies(s.settings.TrustedProxies)
	s.webhooks.Allow(s.settings.WebhookNetworks)
	return nil
}

// settingValues returns each setting's value, with @FILE secrets resolved.
func settingValues(ctx *kong.Context) (map[string]string, error) {
	values := map[string]string{}
	for _, flag := range ctx.Selected().Flags {
		value := flag.Target.Interface()
		values[flag.Name] = fmt.Sprint(value)
		if hidden, ok := value.(Secret); ok {
			text, err := hidden.Reveal(flag.Name)
			if err != nil {
				return nil, err
			}
			values[flag.Name] = text
		}
	}
	return values, nil
}
