package access

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	"golang.org/x/text/language"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/delivery/mails"
	"github.com/scrip-engine/scrip/wire"
)

// Projects can override email templates and add languages.

// mailTextSeparator separates template name and language: sign_in_code.de.
const mailTextSeparator = "."

var mailTextKind = core.DocumentKind{Kind: catalog.DocumentMailText, Name: "mail text", Op: core.OpMailText, Invalid: wire.KeyInvalidPayload}

// MailTexts lists a project's email templates in every available language.
func (p *Service) MailTexts(ctx context.Context, c core.Call) (*wire.List[wire.MailText], error) {
	if err := p.core.Admit(ctx, &c, core.RoleViewer); err != nil {
		return nil, err
	}
	v := p.core.Catalog.View()
	if err := core.StillAllowed(&c, v); err != nil {
		return nil, err
	}
	out := lists.EmptyList[wire.MailText](wire.ListData)
	for _, kind := range mails.Kinds() {
		tags := []string{}
		for tag := range p.core.Languages.Mail(&kind) {
			tags = append(tags, tag)
		}
		v.EachDocument(c.Caller.Project, catalog.DocumentMailText, func(d *catalog.Document) {
			if name, tag, _ := strings.Cut(d.Key, mailTextSeparator); name == kind.Name && !slices.Contains(tags, tag) {
				tags = append(tags, tag)
			}
		})
		// the fallback sorts first
		first := func(tag string) string { return strings.TrimSuffix(tag, mails.English) }
		slices.SortFunc(tags, func(a, b string) int { return strings.Compare(first(a), first(b)) })
		for _, tag := range tags {
			out.Data = append(out.Data, p.renderMailText(v, c.Caller.Project, &kind, tag))
		}
	}
	out.Total = int64(len(out.Data))
	return out, nil
}

func (p *Service) renderMailText(v catalog.View, project uint32, kind *mails.Kind, tag string) wire.MailText {
	id := kind.Name + mailTextSeparator + tag
	text := p.mailText(v, project, kind, tag)
	_, own := v.DocumentByRef(project, catalog.DocumentMailText, id)
	return wire.MailText{ID: id, Template: kind.Name, Language: tag, Subject: text.Subject, Body: text.Body, Own: own,
		Fields: kind.Fields, Needs: kind.Need, Object: "mail_text"}
}

// PutMailText sets a custom email template. ref has the form name.language.
func (p *Service) PutMailText(ctx context.Context, c core.Call, ref string, req *wire.MailTextPut) (*wire.MailText, error) {
	if err := p.campaigns.RequireAdmin(ctx, &c); err != nil {
		return nil, err
	}
	name, tag, _ := strings.Cut(ref, mailTextSeparator)
	kind, err := mails.Find(name)
	if err != nil {
		return nil, core.Fail(&c, wire.KeyNotFound, err.Error())
	}
	if parsed, err := language.Parse(tag); err != nil || parsed.String() != tag {
		return nil, core.Fail(&c, wire.KeyNotFound, "The suffix after the dot must be a language tag such as de or pt-BR")
	}
	text := mails.Text{Subject: req.Subject, Body: strings.ReplaceAll(req.Body, "\r\n", "\n")}
	if part, err := kind.Check(text); err != nil {
		return nil, core.Field(&c, wire.KeyInvalidPayload, part, err.Error())
	}
	body, err := json.Marshal(&text)
	if err != nil {
		return nil, core.AsWire(&c, err)
	}
	id := kind.Name + mailTextSeparator + tag
	if _, err := p.domain.UpsertDocument(ctx, &c, mailTextKind, domain.Upsert{Key: id, Request: req, Edit: func([]byte) ([]byte, error) { return body, nil }}); err != nil {
		return nil, err
	}
	out := p.renderMailText(p.core.Catalog.View(), c.Caller.Project, kind, tag)
	return &out, nil
}

// DeleteMailText deletes a custom email template, restoring the built-in one if the language has
// one.
func (p *Service) DeleteMailText(ctx context.Context, c core.Call, ref string) error {
	if err := p.campaigns.RequireAdmin(ctx, &c); err != nil {
		return err
	}
	return p.core.DeleteDocument(ctx, &c, mailTextKind, ref)
}
