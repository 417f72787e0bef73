@import com.jitrace.app.goods.catalogue.ItemPageBlock
@param com.jitrace.app.web.publicpage.ItemPage page
!{var text = page.text();}
!{var product = page.productSection();}
!{var blocks = product.look().blocks();}
!{var pictures = page.pictures();}
!{var sellers = page.detailsSection().sellers();}
!{var corrections = page.detailsSection().corrections();}
<section class="card goods" data-testid="product">
  <h2 class="product" lang="${product.language()}" data-testid="product-name">@if(!pictures.isEmpty() && blocks.getFirst() != ItemPageBlock.PICTURES)<img
      src="${pictures.getFirst().small()}" alt="" />@endif<bdi>${page.title()}</bdi></h2>
  @for(var block : blocks)
    @if(block == ItemPageBlock.PICTURES && !pictures.isEmpty() && page.comparing().step() == 0)
      <div class="gallery">@for(var one : pictures)<a href="${one.address()}"><img src="${one.small()}" alt="${one.words()}"
          loading="${one.equals(pictures.getFirst()) ? "eager" : "lazy"}" data-testid="picture" /></a>@endfor</div>
    @elseif(block == ItemPageBlock.VOUCHER)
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
      <div id="compare">
        <h3>${text.say("ask.item")} <span class="soft">${text.say("ask.item.text")}</span></h3>
        @template.compare(page)
      </div>
    @elseif(block == ItemPageBlock.SHOPS && !sellers.isEmpty())
      <div data-testid="vendors">
        <h3>${text.say("page.vendors")}</h3>
        <ul>
          @for(var one : sellers)
            <li><bdi>@if(one.link().isEmpty())${one.name()}@else<a href="${one.link()}"
                rel="noopener nofollow">${one.name()}</a>@endif</bdi> · ${one.where()}</li>
          @endfor
        </ul>
        @if(page.detailsSection().isMoreShops())<p class="soft">${text.say("page.more-shops")}</p>@endif
      </div>
    @elseif(block == ItemPageBlock.LINKS && !product.links().isEmpty())
      <div data-testid="brand-links">
        @for(var link : product.links())
          <a class="button own" href="${link.address()}" rel="noopener nofollow" dir="auto" lang="${link.language()}">${link.title()}</a>
        @endfor
      </div>
    @endif
  @endfor
  @if(!corrections.isEmpty())
    <div data-testid="changed">
      <h3>${text.say("page.changed")}</h3>
      <p class="soft">${text.say("page.changed.text")}</p>
      @template.facts(corrections)
    </div>
  @endif
</section>
