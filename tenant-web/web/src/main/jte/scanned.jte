@param com.jitrace.app.web.publicpage.ItemPage page
!{var text = page.text();}
@for(var offer : page.productSection().offer())
<form class="card" method="post" action="${page.productSection().voucherAddress()}" data-testid="scanned">
  <h2 dir="auto">${offer.title(text)}</h2>
  <button class="button own" data-testid="use-hidden">${text.say(offer.collected() ? "voucher.again" : "voucher.get")}</button>
</form>
@endfor
