package access

import (
	"context"

	"golang.org/x/text/language"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// A member's language is stored because most emails to them are triggered by others.

// SetStaffLanguage stores the caller's console language for use in emails.
func (p *Service) SetStaffLanguage(ctx context.Context, c core.Call, req *wire.StaffLanguage) error {
	_, d, err := p.currentStaff(&c)
	if err != nil {
		return err
	}
	tag, err := language.Parse(req.Language)
	if err != nil {
		return core.Field(&c, wire.KeyInvalidPayload, "language", "must be a language tag such as de or pt-BR")
	}
	if p.renderMember(d).Language == tag.String() {
		return nil
	}
	_, err = p.editMember(ctx, &c, d.Ordinal, func(_ *catalog.Document, body *staffBody) error {
		body.Language = tag.String()
		return nil
	})
	return err
}

// mailMember emails a member in their language, falling back to m.Languages.
func (p *Service) mailMember(ctx context.Context, c *core.Call, to *wire.StaffMember, m Mail) error {
	m.To, m.Languages = to.Email, to.Language+","+m.Languages
	return p.SendMail(ctx, c, &m)
}

// languagesOfCaller returns the console language, then the browser's, in Accept-Language format.
func (p *Service) languagesOfCaller(c *core.Call) string {
	if _, d, err := p.currentStaff(c); err == nil {
		return p.renderMember(d).Language + "," + c.Languages
	}
	return c.Languages
}
