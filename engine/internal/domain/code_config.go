package domain

import (
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// CodeConfig converts a request's code configuration; nil yields the default.
func CodeConfig(w *wire.CodeConfig) coupon.CodeConfig {
	if w == nil {
		return coupon.CodeConfig{}
	}
	out := coupon.CodeConfig{Length: int(w.Length.Or(0)), Charset: w.Charset, Prefix: w.Prefix, Postfix: w.Postfix, Pattern: w.Pattern,
		CheckCharacter: w.CheckCharacter}
	if out.Postfix == "" {
		out.Postfix = w.Suffix
	}
	return out
}

// PatternError converts an invalid pattern to an API error.
func PatternError(c *core.Call, err error) *wire.Error {
	var p *coupon.PatternError
	if errors.As(err, &p) {
		return core.Field(c, wire.KeyInvalidCodeConfig, "code_config."+p.Field, p.Reason)
	}
	return core.AsWire(c, err)
}
