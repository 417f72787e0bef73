@param com.jitrace.app.text.Texts text
@param com.jitrace.app.web.publicpage.PageBand band
@param java.util.function.UnaryOperator<String> address
<header class="band">
  <div class="top">
    @if(!band.logo().isEmpty())<img class="logo" src="${band.logo()}" alt="" data-testid="logo" />@endif
    <p class="brand" data-testid="brand">${band.brand()}</p>
    @template.languages(text, address)
  </div>
  @if(!band.product().isEmpty())
    <div class="top item">
      @if(!band.picture().isEmpty())<img src="${band.picture()}" alt="" data-testid="product-picture" />@endif
      <div>
        <p class="product" lang="${band.language()}" data-testid="product-name"><bdi>${band.product()}</bdi></p>
        <p data-testid="product-facts">${band.facts()}</p>
      </div>
    </div>
  @endif
</header>
