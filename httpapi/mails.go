package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

type mailService interface {
	Mails(ctx context.Context, c engine.Call) (*wire.List[wire.Mail], error)
	DeleteMail(ctx context.Context, c engine.Call, id string) error
	MailTexts(ctx context.Context, c engine.Call) (*wire.List[wire.MailText], error)
	PutMailText(ctx context.Context, c engine.Call, id string, req *wire.MailTextPut) (*wire.MailText, error)
	DeleteMailText(ctx context.Context, c engine.Call, id string) error
}

func mailRoutes() []route {
	return []route{
		{method: get, path: "/staff/v1/mails", name: "mails.list", access: accessAdmin, area: staff.Access, body: bodyNone, handle: listMails},
		{method: del, path: "/staff/v1/mails/{mailId}", name: "mails.delete", access: accessAdmin, area: staff.Access, body: bodyNone, handle: deleteMail},
		{method: get, path: "/staff/v1/mail-texts", name: "mail_texts.list", access: accessAdmin, area: staff.Project, body: bodyNone, handle: listMailTexts},
		{method: put, path: "/staff/v1/mail-texts/{textId}", name: "mail_texts.update", access: accessAdmin, area: staff.Project, body: bodyJSON, handle: putMailText},
		{method: del, path: "/staff/v1/mail-texts/{textId}", name: "mail_texts.delete", access: accessAdmin, area: staff.Project, body: bodyNone, handle: deleteMailText},
	}
}

// listMails handles GET /staff/v1/mails.
func listMails(x *exchange) error {
	return wholeList(x, x.query(), func() (*wire.List[wire.Mail], error) { return x.server.engine.Mails(x.ctx, x.call) })
}

// deleteMail handles DELETE /staff/v1/mails/{mailId}.
func deleteMail(x *exchange) error { return deleteOne(x, x.server.engine.DeleteMail) }

// listMailTexts handles GET /staff/v1/mail-texts.
func listMailTexts(x *exchange) error {
	return wholeList(x, x.query(), func() (*wire.List[wire.MailText], error) { return x.server.engine.MailTexts(x.ctx, x.call) })
}

// putMailText handles PUT /staff/v1/mail-texts/{textId}.
func putMailText(x *exchange) error { return putOne(x, x.server.engine.PutMailText) }

// deleteMailText handles DELETE /staff/v1/mail-texts/{textId}.
func deleteMailText(x *exchange) error { return deleteOne(x, x.server.engine.DeleteMailText) }
