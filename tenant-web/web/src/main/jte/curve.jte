@param com.jitrace.app.extension.PackPageSection.Curve curve
!{var drawing = new com.jitrace.app.web.template.CurveDrawing(curve);}
<svg class="curve" viewBox="0 0 320 130" role="img" aria-label="${curve.label()}">
  @for(var level : drawing.levels())
    <path class="${level.limit() ? "limit" : "end"}" d="M40 ${level.y()}h280" />
    <text x="36" y="${level.y()}">${level.value()}</text>
  @endfor
  <polyline points="${drawing.line()}" />
  @for(var dot : drawing.dots())
    <circle cx="${dot.x()}" cy="${dot.y()}" r="3" />
  @endfor
</svg>
<details>
  <summary>${curve.label()}@if(!curve.unit().isEmpty()) (${curve.unit()})@endif</summary>
  <table>@for(var dot : drawing.dots())<tr><th scope="row">${dot.time()}</th><td>${dot.value()}</td></tr>@endfor</table>
</details>
