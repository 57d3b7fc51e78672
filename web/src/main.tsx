import '@mantine/core/styles.css'
import './styles.css'
import { MantineProvider } from '@mantine/core'
import { QueryClientProvider } from '@tanstack/react-query'
import { createRootRoute, createRoute, createRouter, lazyRouteComponent, Link, Outlet, RouterProvider, type ErrorComponentProps } from '@tanstack/react-router'
import { setNonce } from 'get-nonce'
import { lazy } from 'react'
import { createRoot } from 'react-dom/client'
import { refetchOnReturn } from './api/refetch'
import { projectPath, toLastProject } from './api/client'
import { queries } from './api/queries'
import { ApprovalPromptContext } from './approval-prompt'
import { deferBlurDuringPress } from './deferred-blur'
import { Account } from './pages/account'
import type { CampaignSearch } from './pages/campaign-search'
import { Campaigns } from './pages/campaigns'
import { FirstLanding, Landing } from './pages/landing'
import { SSOCallback } from './pages/access/sso'
import { Team } from './pages/team'
import { Welcome } from './pages/welcome'
import type { RedemptionFilters } from './pages/support/redemptions'
import { Failed, PageHead } from './parts'
import { guardDoubleSubmit } from './double-submit'
import { Shell } from './shell'
import { SignedIn } from './signed-in'
import { I18nProvider, useText } from './text'
import { theme } from './theme'

const RequestApproval = lazy(() => import('./pages/approvals/request-approval'))

const text = (value: unknown) => (typeof value === 'string' || typeof value === 'number' ? String(value) : '')
const number = (value: unknown) => Math.max(1, Math.floor(Number(value)) || 1)

/** Reads string search parameters, defaulting to ''. */
const texts = <K extends string>(...names: K[]) => (s: Record<string, unknown>) => Object.fromEntries(names.map((name) => [name, text(s[name])])) as Record<K, string>

/** Reads cursor parameters. The first page is omitted from the URL. */
const pages = <K extends string>(...names: K[]) => (s: Record<string, unknown>) => Object.fromEntries(names.map((name) => [name, text(s[name]) || undefined])) as { [name in K]?: string | undefined }

/** Reads the parameters of useListSearch. */
const listSearch = (s: Record<string, unknown>): { q?: string | undefined; page?: number | undefined } => ({ q: text(s['q']) || undefined, page: s['page'] ? number(s['page']) : undefined })

const campaignSearch = (s: Record<string, unknown>): CampaignSearch => ({ q: text(s['q']), page: number(s['page']), ...pages('state', 'kind', 'from', 'until', 'sort')(s) })

// View state lives in the URL, so links and Back restore it.
const top = createRootRoute({ component: Outlet, notFoundComponent: NotFound, errorComponent: PageError })
const inside = createRoute({ getParentRoute: () => top, id: 'in', component: () => <SignedIn><Shell /></SignedIn> })
const routes = top.addChildren([
  createRoute({ getParentRoute: () => top, path: '/welcome', component: Welcome }),
  createRoute({ getParentRoute: () => top, path: '/entered', component: SSOCallback }),
  inside.addChildren([
    createRoute({ getParentRoute: () => inside, path: '/', component: Landing }),
    createRoute({ getParentRoute: () => inside, path: '/start', component: FirstLanding }),
    createRoute({ getParentRoute: () => inside, path: '/setup', component: lazyRouteComponent(() => import('./pages/admin/setup'), 'Setup') }),
    createRoute({ getParentRoute: () => inside, path: '/home', component: lazyRouteComponent(() => import('./pages/live/home'), 'Home') }),
    createRoute({ getParentRoute: () => inside, path: '/live', component: lazyRouteComponent(() => import('./pages/live/live'), 'LivePicker'), validateSearch: listSearch }),
    createRoute({ getParentRoute: () => inside, path: '/live/$id', component: lazyRouteComponent(() => import('./pages/live/live'), 'Live') }),
    createRoute({ getParentRoute: () => inside, path: '/requests', component: lazyRouteComponent(() => import('./pages/approvals/approvals'), 'Approvals') }),
    createRoute({ getParentRoute: () => inside, path: '/campaigns', component: Campaigns, validateSearch: campaignSearch }),
    createRoute({ getParentRoute: () => inside, path: '/campaigns/new', component: lazyRouteComponent(() => import('./pages/offers/wizard'), 'NewCampaign'), validateSearch: (s) => ({ step: number(s['step']), draft: text(s['draft']), from: text(s['from']) }) }),
    createRoute({ getParentRoute: () => inside, path: '/campaigns/calendar', component: lazyRouteComponent(() => import('./pages/offers/calendar'), 'Calendar'), validateSearch: (s) => ({ ...texts('month')(s), ...listSearch(s) }) }),
    createRoute({ getParentRoute: () => inside, path: '/campaigns/$id', component: lazyRouteComponent(() => import('./pages/offers/campaign'), 'Campaign'), validateSearch: (s) => ({ tab: text(s['tab']) || 'overview', range: text(s['range']) || '30d', as: text(s['as']) || 'chart', cursor: text(s['cursor']) }) }),
    createRoute({ getParentRoute: () => inside, path: '/codes', component: lazyRouteComponent(() => import('./pages/codes'), 'Codes'), validateSearch: (s) => ({ q: text(s['q']), campaign: text(s['campaign']), state: text(s['state']), cursor: text(s['cursor']) }) }),
    createRoute({ getParentRoute: () => inside, path: '/codes/$id', component: lazyRouteComponent(() => import('./pages/code'), 'Code'), validateSearch: pages('life', 'statement') }),
    createRoute({ getParentRoute: () => inside, path: '/try', component: lazyRouteComponent(() => import('./pages/try/try'), 'Try') }),
    createRoute({ getParentRoute: () => inside, path: '/promotions', component: Campaigns, validateSearch: (s): Partial<CampaignSearch> => campaignSearch({ ...s, kind: 'PROMOTION' }) }),
    createRoute({ getParentRoute: () => inside, path: '/promotions/plans/$id', component: lazyRouteComponent(() => import('./pages/promotions/plan-page'), 'PlanPage'), validateSearch: pages('undoes') }),
    createRoute({ getParentRoute: () => inside, path: '/promotions/import', component: lazyRouteComponent(() => import('./pages/promotions/plan-import'), 'PlanImport') }),
    createRoute({ getParentRoute: () => inside, path: '/products', component: lazyRouteComponent(() => import('./pages/products/tabs'), 'Catalog'), validateSearch: texts('tab', 'q', 'cursor') }),
    createRoute({ getParentRoute: () => inside, path: '/products/$id', component: lazyRouteComponent(() => import('./pages/products/product'), 'ProductPage'), validateSearch: listSearch }),
    createRoute({ getParentRoute: () => inside, path: '/rules', component: lazyRouteComponent(() => import('./pages/rules/rules'), 'Rules'), validateSearch: listSearch }),
    createRoute({ getParentRoute: () => inside, path: '/rules/$id', component: lazyRouteComponent(() => import('./pages/rules/rule'), 'Rule') }),
    createRoute({ getParentRoute: () => inside, path: '/redemptions', component: lazyRouteComponent(() => import('./pages/support/redemptions'), 'Redemptions'), validateSearch: (s): RedemptionFilters => ({ ...texts('result', 'campaign', 'customer', 'from', 'until', 'request', 'cursor')(s), branch: text(s['branch']) || undefined }) }),
    createRoute({ getParentRoute: () => inside, path: '/redemptions/$id', component: lazyRouteComponent(() => import('./pages/support/redemption'), 'Redemption') }),
    createRoute({ getParentRoute: () => inside, path: '/customers', component: lazyRouteComponent(() => import('./pages/support/customers'), 'Customers'), validateSearch: texts('q', 'cursor') }),
    createRoute({ getParentRoute: () => inside, path: '/customers/$id', component: lazyRouteComponent(() => import('./pages/support/customer'), 'Customer') }),
    createRoute({ getParentRoute: () => inside, path: '/gift-cards', component: lazyRouteComponent(() => import('./pages/support/gift-cards'), 'GiftCards'), validateSearch: (s) => ({ ...texts('from', 'until', 'campaign')(s), ...pages('cursor', 'tab', 'q')(s) }) }),
    createRoute({ getParentRoute: () => inside, path: '/branches', component: lazyRouteComponent(() => import('./pages/branches/branches'), 'Branches'), validateSearch: texts('day') }),
    createRoute({ getParentRoute: () => inside, path: '/discounts', component: lazyRouteComponent(() => import('./pages/support/discounts'), 'Discounts'), validateSearch: (s) => ({ ...texts('from', 'until')(s), ...pages('sort')(s), ...listSearch(s) }) }),
    createRoute({ getParentRoute: () => inside, path: '/orders', component: lazyRouteComponent(() => import('./pages/support/orders'), 'Orders'), validateSearch: (s) => ({ ...texts('customer', 'status', 'cursor')(s), ...pages('q', 'from', 'until')(s) }) }),
    createRoute({ getParentRoute: () => inside, path: '/orders/$id', component: lazyRouteComponent(() => import('./pages/support/order'), 'Order') }),
    createRoute({ getParentRoute: () => inside, path: '/sold-beyond-limit', component: lazyRouteComponent(() => import('./pages/support/offline-redemptions'), 'OfflineRedemptions'), validateSearch: texts('show', 'cursor') }),
    createRoute({ getParentRoute: () => inside, path: '/jobs', component: lazyRouteComponent(() => import('./pages/jobs/jobs'), 'Jobs'), validateSearch: texts('cursor') }),
    createRoute({ getParentRoute: () => inside, path: '/jobs/import', component: lazyRouteComponent(() => import('./pages/jobs/import'), 'ImportPage'), validateSearch: (s): { campaign: string; of?: string } => ({ campaign: text(s['campaign']), ...(text(s['of']) && { of: text(s['of']) }) }) }),
    createRoute({ getParentRoute: () => inside, path: '/jobs/$id', component: lazyRouteComponent(() => import('./pages/jobs/job'), 'JobPage'), validateSearch: (s): { undoes?: string } => (text(s['undoes']) ? { undoes: text(s['undoes']) } : {}) }),
    createRoute({ getParentRoute: () => inside, path: '/servers', component: lazyRouteComponent(() => import('./pages/admin/nodes'), 'Nodes') }),
    createRoute({ getParentRoute: () => inside, path: '/events', component: lazyRouteComponent(() => import('./pages/admin/events'), 'Events'), validateSearch: texts('day', 'cursor') }),
    createRoute({ getParentRoute: () => inside, path: '/queues', component: lazyRouteComponent(() => import('./pages/admin/sinks'), 'Sinks') }),
    createRoute({ getParentRoute: () => inside, path: '/webhooks', component: lazyRouteComponent(() => import('./pages/admin/webhooks'), 'Webhooks'), validateSearch: texts('hook') }),
    createRoute({ getParentRoute: () => inside, path: '/guard', component: lazyRouteComponent(() => import('./pages/admin/blocked-attempts'), 'BlockedAttempts') }),
    createRoute({ getParentRoute: () => inside, path: '/settings', component: lazyRouteComponent(() => import('./pages/admin/settings'), 'Settings') }),
    createRoute({ getParentRoute: () => inside, path: '/combinations', component: lazyRouteComponent(() => import('./pages/promotions/stacking'), 'Stacking') }),
    createRoute({ getParentRoute: () => inside, path: '/team', component: Team }),
    createRoute({ getParentRoute: () => inside, path: '/keys', component: lazyRouteComponent(() => import('./pages/access/keys'), 'Keys'), validateSearch: texts('show') }),
    createRoute({ getParentRoute: () => inside, path: '/projects', component: lazyRouteComponent(() => import('./pages/access/projects'), 'Projects') }),
    createRoute({ getParentRoute: () => inside, path: '/audit', component: lazyRouteComponent(() => import('./pages/access/audit'), 'Audit'), validateSearch: (s) => ({ by: text(s['by']), event: text(s['event']), resource: text(s['resource']), cursor: text(s['cursor']) }) }),
    createRoute({ getParentRoute: () => inside, path: '/automations', component: lazyRouteComponent(() => import('./pages/offers/automations'), 'Automations') }),
    createRoute({ getParentRoute: () => inside, path: '/mail', component: lazyRouteComponent(() => import('./pages/access/mail'), 'Mail') }),
    createRoute({ getParentRoute: () => inside, path: '/account', component: Account }),
  ]),
])

/** Contains a page error so that navigation keeps working. */
function PageError({ error, reset }: ErrorComponentProps) {
  return <Failed error={error} again={reset} />
}

function NotFound() {
  const { t } = useText()
  return <main className="door"><PageHead title={t.noPage} lead={<Link to="/">{t.toStart}</Link>} /></main>
}

const router = createRouter({ routeTree: routes, basepath: projectPath().replace(/\/$/, ''), scrollRestoration: true, defaultPreload: 'intent', defaultErrorComponent: PageError })

declare module '@tanstack/react-router' {
  interface Register {
    router: typeof router
  }
}

refetchOnReturn()
deferBlurDuringPress()
const begins = guardDoubleSubmit()
queries.getMutationCache().subscribe((e) => e.type === 'added' && Boolean(e.mutation.meta?.outdates.length) && begins(e.mutation)) // ignore read-only requests

const nonce = document.querySelector<HTMLMetaElement>('meta[name=csp-nonce]')?.content ?? ''
setNonce(nonce) // for the styles that dialogs inject
const host = document.getElementById('root')
if (!host) throw new Error('the page has no place for the console')
if (!toLastProject()) createRoot(host).render(
  <MantineProvider theme={theme} defaultColorScheme="auto" getStyleNonce={() => nonce}>
    <I18nProvider>
      <QueryClientProvider client={queries}>
        <ApprovalPromptContext value={RequestApproval}>
          <RouterProvider router={router} />
        </ApprovalPromptContext>
      </QueryClientProvider>
    </I18nProvider>
  </MantineProvider>,
)
