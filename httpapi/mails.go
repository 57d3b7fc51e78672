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
		{method: get, path: "/staff/v1/mails", name: "mails.list", access: accessAdmin, area: staff.Access, data: dataMasked, priority: priorityReport, body: bodyNone, handle: unpaged(Engine.Mails)},
		{method: del, path: "/staff/v1/mails/{mailId}", name: "mails.delete", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: deleteByID(Engine.DeleteMail)},
		{method: get, path: "/staff/v1/mail-texts", name: "mail_texts.list", access: accessAdmin, area: staff.Project, data: dataNone, priority: priorityReport, body: bodyNone, handle: unpaged(Engine.MailTexts)},
		{method: put, path: "/staff/v1/mail-texts/{textId}", name: "mail_texts.update", access: accessAdmin, area: staff.Project, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(Engine.PutMailText)},
		{method: del, path: "/staff/v1/mail-texts/{textId}", name: "mail_texts.delete", access: accessAdmin, area: staff.Project, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: deleteByID(Engine.DeleteMailText)},
	}
}
