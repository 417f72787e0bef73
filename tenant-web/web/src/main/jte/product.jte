@import com.jitrace.app.goods.catalogue.ItemPageBlock
@param com.jitrace.app.web.publicpage.ItemPage page
!{var text = page.text();}
!{var product = page.productSection();}
!{var blocks = product.look().blocks();}
!{var pictures = page.pictures();}
!{var corrections = page.detailsSection().corrections();}
<section class="card goods" data-testid="product">
  <h2>${text.say("page.product")}</h2>
  @for(var block : blocks)
    @if(block == ItemPageBlock.PICTURES && !pictures.isEmpty() && page.comparing().step() == 0)
      <div class="gallery">@for(var one : pictures)<a href="${one.address()}"><img src="${one.small()}" alt="${one.words()}"
          loading="lazy" data-testid="picture" /></a>@endfor</div>
    @elseif(block == ItemPageBlock.VOUCHER && !page.card().usesHiddenCode())
      @for(var offer : product.offer())
        <div class="voucher" data-testid="voucher-offer">
          <h3 dir="auto">${offer.title(text)}</h3>
          @if(offer.collected())<p>${text.say("voucher.collected")}</p>@endif
          <a class="button own" href="${page.sealSection().address()}"
              data-testid="to-voucher">${text.say(offer.collected() ? "voucher.again" : "voucher.get")}</a>
        </div>
      @endfor
    @elseif(block == ItemPageBlock.STORY)
      @if(!page.description().isEmpty())
        <p class="said" dir="auto" lang="${product.language()}" data-testid="description">${page.description()}</p>
      @endif
      @template.words(page)
    @elseif(block == ItemPageBlock.VIDEO)
      @for(var video : product.video())
        <div data-testid="video">
          <h3 dir="auto" lang="${video.language()}">${video.title()}</h3>
          <video src="${product.address(video)}" controls="controls" preload="none" playsinline="playsinline"
              poster="${pictures.isEmpty() ? null : pictures.getFirst().small()}" aria-label="${video.title()}"></video>
        </div>
      @endfor
    @elseif(block == ItemPageBlock.SIGNS && (page.isComparable() || !page.signs().isEmpty()))
      <div id="compare">@template.compare(page)</div>
    @elseif(block == ItemPageBlock.LINKS && !product.links().isEmpty())
      <div data-testid="brand-links">
        @for(var link : product.links())
          <a class="button own" href="${link.address()}" rel="noopener nofollow" dir="auto" lang="${link.language()}">${link.title()}</a>
        @endfor
      </div>
    @endif
  @endfor
  <div data-testid="origin">
    <h3>${text.say("page.origin")}</h3>
    @template.facts(java.util.stream.Stream.concat(product.origin().stream(), page.facts().stream()).toList())
  </div>
  @if(!corrections.isEmpty())
    <div data-testid="changed">
      <h3>${text.say("page.changed")}</h3>
      <p class="soft">${text.say("page.changed.text")}</p>
      @template.facts(corrections)
    </div>
  @endif
</section>
