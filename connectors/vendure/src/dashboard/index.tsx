import { defineDashboardExtension, Page, PageBlock, PageLayout, PageTitle } from '@vendure/dashboard'
import { BringAlong, Connection, Outbox, SoldBeyondLimit } from './blocks'

function ScripPage() {
  return (
    <Page pageId="scrip">
      <PageTitle>Scrip</PageTitle>
      <PageLayout>
        <PageBlock column="main" blockId="outbox" title="Order synchronization">
          <Outbox />
        </PageBlock>
        <PageBlock column="main" blockId="sold-beyond-limit" title="Over-limit sales" description="These orders received more than a code or gift card allowed, for example after a late payment or an outage. The orders are unchanged.">
          <SoldBeyondLimit />
        </PageBlock>
        <PageBlock column="side" blockId="connection" title="Connection">
          <Connection />
        </PageBlock>
        <PageBlock column="side" blockId="bring-along" title="History" description="Import customers, products and two years of orders so that first-order rules recognize existing customers.">
          <BringAlong />
        </PageBlock>
      </PageLayout>
    </Page>
  )
}

defineDashboardExtension({
  routes: [{
    path: '/scrip',
    loader: () => ({ breadcrumb: 'Scrip' }),
    navMenuItem: { sectionId: 'marketing', id: 'scrip', title: 'Scrip', requiresPermission: 'ManageScrip' },
    component: () => <ScripPage />,
  }],
})
