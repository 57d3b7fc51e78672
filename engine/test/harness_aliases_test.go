package test

import (
	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/engine/internal/access"
	"github.com/scrip-engine/scrip/engine/internal/bulk"
)

// Short names for common types and values.

type (
	Answered          = engine.Answered
	Ask               = engine.Ask
	AssignmentQuery   = engine.AssignmentQuery
	AuditQuery        = engine.AuditQuery
	BackupConfig      = engine.BackupConfig
	BackupInfo        = engine.BackupInfo
	Bucket            = engine.Bucket
	Call              = engine.Call
	Caller            = engine.Caller
	CampaignQuery     = engine.CampaignQuery
	CapacityQuestion  = engine.CapacityQuestion
	Cluster           = engine.Cluster
	ClusterChange     = engine.ClusterChange
	ClusterGroup      = engine.ClusterGroup
	ClusterNode       = engine.ClusterNode
	ClusterStatus     = engine.ClusterStatus
	Config            = engine.Config
	CustomerQuery     = engine.CustomerQuery
	ExportFile        = bulk.ExportFile
	Identity          = engine.Identity
	ImportRequest     = engine.ImportRequest
	KeptBackup        = engine.KeptBackup
	KnownCredits      = engine.KnownCredits
	KnownRedemption   = engine.KnownRedemption
	LiabilityQuery    = engine.LiabilityQuery
	Mail              = access.Mail
	OrderQuery        = engine.OrderQuery
	OwedCardsQuery    = engine.OwedCardsQuery
	Page              = engine.Page
	PublicationQuery  = engine.PublicationQuery
	RedemptionQuery   = engine.RedemptionQuery
	RefusalCountQuery = engine.RefusalCountQuery
	RefusalQuery      = engine.RefusalQuery
	Repeat            = engine.Repeat
	ReportQuery       = engine.ReportQuery
	ArchiveConfig     = engine.ArchiveConfig
	RestoreConfig     = engine.RestoreConfig
	Shopper           = engine.Shopper
	Visitor           = engine.Visitor
	VoucherQuery      = engine.VoucherQuery
	WalletQuery       = engine.WalletQuery
)

const (
	ClusterBudget   = engine.ClusterBudget
	ClusterDrain    = engine.ClusterDrain
	ClusterFinalize = engine.ClusterFinalize
	ClusterJoin     = engine.ClusterJoin
	ClusterRemove   = engine.ClusterRemove
	ClusterReplace  = engine.ClusterReplace
	ClusterTransfer = engine.ClusterTransfer
	FormatCSV       = engine.FormatCSV
	FormatJSON      = engine.FormatJSON
	NodeDrained     = engine.NodeDrained
	NodeMember      = engine.NodeMember
	NodeNoVote      = engine.NodeNoVote
	RoleAdmin       = engine.RoleAdmin
	RoleCheckout    = engine.RoleCheckout
	RoleUser        = engine.RoleUser
	RoleViewer      = engine.RoleViewer
)

var (
	BackupSpans    = engine.BackupSpans
	Capacity       = engine.Capacity
	ErrMember      = engine.ErrMember
	ErrNotMounted  = engine.ErrNotMounted
	ErrPaidNothing = engine.ErrPaidNothing
	ErrPanic       = engine.ErrPanic
	OpenKeyring    = engine.OpenKeyring
	RestoreTo      = engine.RestoreTo
	VerifyBackup   = engine.VerifyBackup
)
