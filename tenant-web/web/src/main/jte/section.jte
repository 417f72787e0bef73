@import com.jitrace.app.extension.PackPageSection
@param PackPageSection section
<section class="card blocks" lang="${section.language()}" dir="auto" data-testid="pack-section">
  <h2>${section.title()}</h2>
  @for(var block : section.blocks())
    @if(block instanceof PackPageSection.Paragraph paragraph)
      <p>${paragraph.text()}</p>
    @elseif(block instanceof PackPageSection.Rows list)
      <dl>@for(var row : list.rows())<div><dt>${row.label()}</dt><dd><bdi>${row.value()}</bdi></dd></div>@endfor</dl>
    @elseif(block instanceof PackPageSection.Grid grid)
      <table>
        <thead><tr>@for(var column : grid.columns())<th scope="col">${column}</th>@endfor</tr></thead>
        <tbody>@for(var row : grid.rows())<tr>@for(var cell : row)<td>${cell}</td>@endfor</tr>@endfor</tbody>
      </table>
    @elseif(block instanceof PackPageSection.Curve curve)
      @template.curve(curve)
    @elseif(block instanceof PackPageSection.Anchor anchor)
      <p><a href="${anchor.address()}" rel="noopener noreferrer nofollow">${anchor.text()}</a></p>
    @endif
  @endfor
</section>
